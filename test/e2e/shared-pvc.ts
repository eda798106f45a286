import type { Stage } from './stage.ts';

/** The four nodes have the class `network`, whose volumes can be shared. Those of their default class cannot. */
export const hasSharedClass = async (stage: Pick<Stage, 'bench' | 'get'>): Promise<boolean> =>
  stage.bench.kubernetes === 'real' && (await stage.get('storageclass', 'network')) !== undefined;

/** A PVC for backups. The archiver, backup and restore pods mount it from several nodes at once. */
export async function createSharedPvc(stage: Stage, name: string, storage = '1Gi'): Promise<string> {
  const access = (await hasSharedClass(stage))
    ? { storageClassName: 'network', accessModes: ['ReadWriteMany'] }
    : { accessModes: ['ReadWriteOnce'] };
  return stage.apply({
    apiVersion: 'v1',
    kind: 'PersistentVolumeClaim',
    metadata: { name },
    spec: { ...access, resources: { requests: { storage } } },
  });
}
