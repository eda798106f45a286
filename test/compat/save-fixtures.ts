import { execFile } from 'node:child_process';
import { existsSync } from 'node:fs';
import { mkdir, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { constants, gzipSync, zstdCompress } from 'node:zlib';
import { type KubeObject, labels } from '../../libs/kube/object.ts';
import { backupNames } from '../e2e/lifecycles/backup.ts';
import type { RunningCluster } from '../e2e/lifecycles/running-cluster.ts';
import { checkoutOf } from './releases.ts';

const run = promisify(execFile);

/** Saves other objects of a cluster, such as its Users or VolumeSnapshots, unless that fixture exists. */
export async function saveResources(commit: string, name: string, objects: KubeObject[]): Promise<void> {
  const path = join(import.meta.dirname, 'fixtures', commit, `${name}.resources.json.gz`);
  if (!existsSync(path)) await writeFile(path, gzipSync(JSON.stringify(objects)));
}

/** Saves what a release has stored for a running cluster. It never overwrites a fixture. */
export async function saveFixtures(
  commit: string,
  { seen: { stage }, name, lifecycle, resource }: RunningCluster,
): Promise<void> {
  const folder = join(import.meta.dirname, 'fixtures', commit);
  if (existsSync(join(folder, `${name}.quorate`))) return;
  await mkdir(folder, { recursive: true });
  const save = (ending: string, content: Buffer) =>
    writeFile(join(folder, `${name}.${ending}`), content, { flag: 'wx' });
  const output = { encoding: 'buffer', maxBuffer: 2 ** 30 } as const;

  const selector = `${labels.engine}=${lifecycle.engine},${labels.cluster}=${name}`;
  const objects = [resource(), ...(await stage.list('pods,pvc,services,pdb', selector))];
  await save('objects.json.gz', gzipSync(JSON.stringify(objects)));

  const env = { ...process.env, NATS_URL: stage.operator.natsUrl };
  const cli = [
    join(checkoutOf(commit), 'services/cli/main.ts'),
    'events',
    `${lifecycle.engine}/${stage.namespace}/${name}`,
  ];
  const file = join(checkoutOf(commit), `${name}.quorate`);
  await run(process.execPath, [...cli, '--export', file], { env });
  await save('quorate', await readFile(file));

  const { claim } = backupNames(name);
  if (!(await stage.get('pvc', claim))) return;
  const reader = `${name}-reader`;
  const container = {
    name: 'reader',
    image: 'docker.io/library/redis:8.0.2',
    command: ['sleep', '600'],
    volumeMounts: [{ name: 'backups', mountPath: '/backups' }],
  };
  const volumes = [{ name: 'backups', persistentVolumeClaim: { claimName: claim } }];
  await stage.apply({
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name: reader },
    spec: { containers: [container], volumes },
  });
  await stage.kubectl('wait', '--for=condition=Ready', `pod/${reader}`, '--timeout=100s');
  const exec = [
    '--kubeconfig',
    stage.kubeconfigPath,
    'exec',
    reader,
    '--',
    'tar',
    '--warning=none',
    '-C',
    '/backups',
    '-c',
    '.',
  ];
  const { stdout } = await run(process.env['KUBECTL'] ?? 'kubectl', exec, output);
  await save(
    'backup.tar.zst',
    await promisify(zstdCompress)(stdout, {
      params: {
        [constants.ZSTD_c_compressionLevel]: 12,
        [constants.ZSTD_c_windowLog]: 27,
        [constants.ZSTD_c_enableLongDistanceMatching]: 1,
      },
    }),
  );
  await stage.kubectl('delete', 'pod', reader, '--grace-period=1', '--wait=false');
}
