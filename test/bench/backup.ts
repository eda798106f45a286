import { spawn } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { once } from 'node:events';
import { mkdir, mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { generateX25519Identity } from 'age-encryption';
import { connectEtcd } from '../../libs/engines/etcd/client/client.ts';
import { encryptionKey, folders } from '../../libs/members/backup/job.ts';
import { jobContainer } from '../../libs/members/backup/pod.ts';
import type { BackupDestination } from '../../libs/members/backup/spec.ts';
import { baseEnvironment, bubblewrapArguments } from '../../libs/sandbox/node/bubblewrap.ts';
import { ownImage } from '../../services/cli/toolchain/images.ts';
import { stores } from '../contract/store-setup.ts';
import { startEtcdProcesses } from '../support/etcd.ts';

const valueBytes = 1_000_000;
const totalBytes = Number(process.env['MIB'] ?? 1024) << 20;
const dataFolder = '/data';

/** Records a process's resource usage on exit. */
const meter = `data:text/javascript,${encodeURIComponent(
  "import fs from 'node:fs'; process.on('exit', () => fs.writeFileSync('/used/used', JSON.stringify(process.resourceUsage())))",
)}`;
/** Node's default heap in a pod of 512 MiB. */
const heapOfPod = '--max-old-space-size=256';

/** The cost of backing up and restoring 1 GiB, with the program run as in its pods. */
export async function measureBackup(log: (line: string) => void): Promise<void> {
  const dir = await mkdtemp(join(tmpdir(), 'quorate-bench-backup-'));
  const etcd = await startEtcdProcesses({
    count: 1,
    dir,
    arguments: [`--quota-backend-bytes=${4 * 2 ** 30}`],
  });
  const s3 = await stores['s3']?.();
  try {
    const [endpoint = ''] = etcd.endpoints();
    await fill(endpoint);
    const host = endpoint.slice(0, endpoint.lastIndexOf(':'));
    const place = { bucket: 'backups', endpoint: s3?.server?.url, forcePathStyle: true, secret: 's3' };
    log(`${''.padEnd(34)}   MiB at most, processor s, s`);
    for (const to of [{ claim: { name: 'backups' } }, { s3: place }])
      for (const encryption of [undefined, { secret: 'key' }])
        await measurePlace({ dir, host, place: { to, ...(encryption && { encryption }) }, log });
  } finally {
    await s3?.stop();
    await etcd.stop();
    await rm(dir, { recursive: true, force: true });
  }
}

/** The values are incompressible. */
async function fill(endpoint: string): Promise<void> {
  const client = connectEtcd(endpoint, { timeoutMs: 60_000 });
  for (let number = 0; number * valueBytes < totalBytes; number++)
    await client.put(`key-${number}`, randomBytes(valueBytes / 2).toString('hex'));
  client.close();
}

async function measurePlace(options: {
  dir: string;
  host: string;
  place: BackupDestination;
  log: (line: string) => void;
}): Promise<void> {
  const { dir, host, place, log } = options;
  const own = await mkdtemp(join(dir, 'place-'));
  const write = async (folder: string, entries: Record<string, string>) => {
    await mkdir(join(own, folder), { recursive: true });
    for (const [name, text] of Object.entries(entries)) await writeFile(join(own, folder, name), text);
    return join(own, folder);
  };
  const mounts = [
    [await write('used', { ended: '' }), '/used'],
    [join(own, 'used/ended'), '/dev/termination-log'],
    [await write('data', {}), dataFolder],
    [await write('backups', {}), folders.backups],
    [await write('encryption', { [encryptionKey]: await generateX25519Identity() }), folders.encryption],
    [
      await write('credentials', { AWS_ACCESS_KEY_ID: 'quorate', AWS_SECRET_ACCESS_KEY: 'ours-alone' }),
      folders.credentials,
    ],
  ].map(([source = '', target = '']) => ({ source, target, readOnly: false }));
  const [image = { root: '/', programs: {} }] = Object.values(ownImage());
  const source = { to: place.to, folder: 'one', isEncrypted: place.encryption !== undefined, engine: 'etcd' };
  const cluster = { kind: 'EtcdCluster', namespace: 'bench', name: 'large', uid: 'large' };
  const jobs = {
    take: { ...source, cluster, hosts: [host] },
    fetch: { ...source, dataFolder, share: { index: 0, of: 1 } },
    settle: { ...source, dataFolder, share: { index: 0, of: 1 } },
  };
  for (const command of ['take', 'fetch', 'settle'] as const) {
    const container = jobContainer({ name: command, image: '', command, job: jobs[command], place });
    const box = { image, hostname: 'bench', mounts, workingDirectory: '/', command: container.command };
    const environment = Object.fromEntries(container.env.map(({ name, value }) => [name, value]));
    // Stands in for the output of the database's own restore tool.
    if (command === 'settle') await mkdir(join(own, 'data/restored'));
    const beganMs = performance.now();
    await run(bubblewrapArguments(box, process.getuid?.() !== 0), {
      ...baseEnvironment('bench'),
      NODE_OPTIONS: `${heapOfPod} --import=${meter}`,
      ...environment,
    });
    const seconds = (performance.now() - beganMs) / 1000;
    const used = JSON.parse(await readFile(join(own, 'used/used'), 'utf8')) as NodeJS.ResourceUsage;
    const processorSeconds = (used.userCPUTime + used.systemCPUTime) / 1e6;
    const title = `${command}, ${Object.keys(place.to)[0]}${place.encryption ? ', encrypted' : ''}`;
    const values = [used.maxRSS / 1024, processorSeconds, seconds];
    log(title.padEnd(34) + values.map((value) => value.toFixed(1).padStart(8)).join(''));
  }
  await rm(own, { recursive: true, force: true });
}

async function run(command: string[], env: Record<string, string>): Promise<void> {
  const child = spawn('bwrap', command, { env, stdio: ['ignore', 'inherit', 'inherit', 'pipe'] });
  const [code] = await once(child, 'exit');
  if (code !== 0) throw new Error(`it failed with exit code ${code}`);
}
