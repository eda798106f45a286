import assert from 'node:assert/strict';
import type { KubeObject } from '../../libs/kube/object.ts';
import type { Kubectl } from '../e2e/bench/kubectl.ts';
import { execute } from '../kubernetes/nodes.ts';
import { type Work, workAgain } from './app.ts';
import { engineFor } from './manifest.ts';

/** Replaces the running program's Database by its backup, and undoes that. The program must follow both, without a restart. */
export async function restoreDatabases(kubectl: Kubectl, objects: KubeObject[], work: Work): Promise<void> {
  const quorate = async (...args: string[]): Promise<void> =>
    console.log(
      await execute(
        'env',
        `KUBECONFIG=${kubectl.kubeconfigPath}`,
        process.execPath,
        'services/cli/main.ts',
        ...args,
      ),
    );
  for (const { metadata, spec } of objects.filter(({ kind }) => kind === 'Database')) {
    const { cluster: named, name: database = metadata.name.replaceAll('-', '_') } = Object(spec);
    const cluster = objects.find(({ kind }) => kind === named.kind) ?? assert.fail();
    const tenants = Object(cluster['spec']).tenants.map((each: object) => ({ ...each, maxRestores: 1 }));
    await kubectl.feed('apply', { ...cluster, spec: { ...Object(cluster['spec']), tenants } });
    await kubectl.feed('apply', {
      ...{
        apiVersion: 'v1',
        kind: 'PersistentVolumeClaim',
        metadata: { name: 'backups', namespace: named.namespace },
      },
      spec: {
        storageClassName: 'network',
        accessModes: ['ReadWriteMany'],
        resources: { requests: { storage: '2Gi' } },
      },
    });
    const [key, tenant] = [
      `${engineFor(cluster)?.name}/${named.namespace}/${named.name}`,
      `--namespace=${metadata.namespace}`,
    ];
    const [saved, later, restored] = ['saved', 'later', 'restored'].map((word) => `${word}${Date.now()}`) as [
      string,
      string,
      string,
    ];
    await workAgain(work, saved);
    await quorate('backup', key, '--claim=backups');
    await workAgain(work, later);
    await quorate(
      'restore',
      named.name,
      tenant,
      `--database=${database}`,
      '--replace',
      `--confirm=${database}`,
      '--name=back',
    );
    const records = await workAgain(work, restored);
    assert.ok(records.includes(saved) && !records.includes(later), `after the restore it has: ${records}`);
    await quorate('restore', named.name, tenant, '--undo=back');
    const undone = await workAgain(work, `undone${Date.now()}`);
    assert.ok(undone.includes(later) && !undone.includes(restored), `after the undo it has: ${undone}`);
  }
}
