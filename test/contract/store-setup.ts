import { mkdir, mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { BlobServiceClient, StorageSharedKeyCredential } from '@azure/storage-blob';
import type { StoreDestination } from '../../libs/store/destination.ts';
import { openStore } from '../../libs/store/open.ts';
import type { Store } from '../../libs/store/store.ts';
import { http, type ServerKind, startServer, type TestServer } from '../support/servers.ts';
import { startSeaweed } from './seaweedfs/server.ts';
import { storePrograms } from './store-programs.ts';

/** A store for tests, and what can go wrong with it. */
export interface TestStore {
  store: Store;
  /** How it is opened, for another process. */
  opening: Parameters<typeof openStore>;
  /** The Secret's entries under their usual names, if `opening` names others in `secretKeys`. */
  usualCredentials?: Record<string, string>;
  /** The same with invalid credentials; absent if the store has no authentication. */
  refused?: Store;
  /** The same with a missing bucket; absent if buckets are created on demand. */
  absent?: Store;
  /**
   * The folder that holds the objects as files, if any. Writing there and restarting the server is the fastest way to
   * create many.
   */
  files?: string;
  server?: TestServer;
  stop(): Promise<void>;
}

const bucket = 'backups';

/** The default is rclone, which starts faster and keeps objects as files. */
export const isSeaweed = process.env['S3_SERVER'] === 'seaweedfs';

/** Every kind of store, on a real server. GCS and Azure are emulated. */
export const stores: Record<string, () => Promise<TestStore>> = {
  async claim() {
    const dir = await mkdtemp(join(tmpdir(), 'quorate-store-'));
    const opening: TestStore['opening'] = [{ claim: { name: bucket, prefix: 'quorate' } }, {}, dir];
    return {
      opening,
      store: await openStore(...opening),
      stop: () => rm(dir, { recursive: true, force: true }),
    };
  },
  /** Both servers verify signatures, as Amazon does. */
  async s3() {
    const server = isSeaweed
      ? await startSeaweed(bucket)
      : await serve({
          ...http,
          name: 'rclone',
          program: await storePrograms.rclone(),
          arguments: (port, dir) => [
            ...['serve', 's3', '--auth-key', 'quorate,ours-alone', dir, '--addr', `127.0.0.1:${port}`],
          ],
        });
    const s3 = {
      bucket,
      prefix: 'quorate',
      region: 'us-east-1',
      endpoint: server.url,
      forcePathStyle: true,
      secret: 's3',
      secretKeys: { secretAccessKey: 'ACCESS_SECRET_KEY' },
    };
    const keys = (key: string) => ({
      AWS_ACCESS_KEY_ID: 'quorate',
      AWS_SECRET_ACCESS_KEY: 'that of another bucket',
      ACCESS_SECRET_KEY: key,
    });
    return {
      ...(await opened(server, { s3 }, { s3: { ...s3, bucket: 'nowhere' } }, keys('ours-alone'))),
      usualCredentials: { AWS_ACCESS_KEY_ID: 'quorate', AWS_SECRET_ACCESS_KEY: 'ours-alone' },
      refused: await openStore({ s3 }, keys('theirs'), ''),
      ...(!isSeaweed && { files: join(server.dir, bucket, 'quorate') }),
    };
  },
  async azure() {
    const main = await storePrograms.azurite();
    const server = await serve({
      ...http,
      name: 'azurite',
      program: process.execPath,
      arguments: (port) => [
        ...[main, '--blobHost', '127.0.0.1', '--blobPort', String(port), '--inMemoryPersistence'],
        // The Azure client may be newer than the emulator.
        ...['--skipApiVersionCheck', '--disableTelemetry', '--silent'],
      ],
    });
    // The emulator's documented account.
    const account = 'devstoreaccount1';
    const key = 'Eby8vdM02xNOcqFlqUwJPLlmEtlCDXJ1OUzFT50uSRZ6IFsuFq2UVErCz4I6tq/K1SZFPTOtr/KBHBeksoGMGw==';
    const endpoint = `${server.url}/${account}`;
    const client = new BlobServiceClient(endpoint, new StorageSharedKeyCredential(account, key));
    await client.createContainer(bucket);
    const { restart } = server;
    server.restart = async () => {
      await restart();
      // It keeps all in memory.
      await client.createContainer(bucket);
    };
    const azure = { container: bucket, prefix: 'quorate', endpoint, secret: 'azure' };
    const keys = (key: string) => ({ AZURE_STORAGE_ACCOUNT: account, AZURE_STORAGE_KEY: key });
    return {
      ...(await opened(server, { azure }, { azure: { ...azure, container: 'nowhere' } }, keys(key))),
      refused: await openStore({ azure }, keys(btoa('theirs')), ''),
    };
  },
  /** The emulator has no authentication. */
  async gcs() {
    const packages = dirname(dirname(await storePrograms.gcsEmulator()));
    const server = await serve({
      // `env` execs the given program.
      ...http,
      name: 'gcs-emulator',
      program: 'env',
      arguments: (port, dir) => [
        ...[`PYTHONPATH=${packages}`, 'python3', '-m', 'gcp_storage_emulator', '--data-dir', dir],
        ...['start', '--quiet', '--host', '127.0.0.1', '--port', String(port), '--default-bucket', bucket],
      ],
    });
    const gcs = { bucket, prefix: 'quorate', endpoint: server.url, secret: 'gcs' };
    return opened(server, { gcs }, { gcs: { ...gcs, bucket: 'nowhere' } }, { 'access-token': 'ours' });
  },
};

async function opened(
  server: TestServer,
  place: StoreDestination,
  absent: StoreDestination,
  secret: Record<string, string>,
): Promise<TestStore> {
  return {
    server,
    opening: [place, secret, ''],
    store: await openStore(place, secret, ''),
    absent: await openStore(absent, secret, ''),
    stop: async () => {
      await server.stop();
      await rm(server.dir, { recursive: true, force: true });
    },
  };
}

/** Creates the bucket as a folder, which is how most of these servers find it. */
async function serve(kind: ServerKind): Promise<TestServer> {
  const dir = await mkdtemp(join(tmpdir(), `quorate-${kind.name}-`));
  await mkdir(join(dir, bucket));
  return startServer(kind, { dir });
}
