import type { Stage } from './stage.ts';

/** A PVC for backups. The archiver, backup and restore pods mount it from several nodes at once. */
export async function createSharedPvc(stage: Stage, name: string, storage = '1Gi'): Promise<string> {
  // That class of the four nodes can be shared, and their default cannot.
  const hasShare = stage.bench.kubernetes === 'real' && (await stage.get('storageclass', 'network'));
  const access = hasShare
    ? { storageClassName: 'network', accessModes: ['ReadWriteMany'] }
    : { accessModes: ['ReadWriteOnce'] };
  return stage.apply({
    apiVersion: 'v1',
    kind: 'PersistentVolumeClaim',
    metadata: { name },
    spec: { ...access, resources: { requests: { storage } } },
  });
}
