import { BlockList } from 'node:net';
import { networkInterfaces } from 'node:os';
import { after } from 'node:test';
import type { Store } from '../../libs/store/store.ts';
import { stores } from '../contract/store-setup.ts';
import { type Link, linkTo } from '../faults/run/link.ts';
import type { TestServer } from '../support/servers.ts';
import type { Stage } from './stage.ts';

/** A local object store with a bucket `backups`. The S3 one checks signatures: user `quorate`, key `ours-alone`. */
export interface StoreForPods {
  store: Store;
  server: TestServer;
  /** Secret data with valid credentials. */
  credentials: Record<string, string>;
  /** The folder that holds the objects under `quorate/`; S3 only. */
  files: string;
  /** How pods reach it. */
  endpoint: string;
  /** The network link from pods to the store. */
  link: Link;
  /** Why pods cannot reach it; false if they can. */
  skip: string | false;
}

/** By default it runs until the file's last test has ended. */
export async function startStoreForPods(
  stage: Stage,
  kind = 's3',
  atEnd: (stop: () => Promise<void>) => void = after,
): Promise<StoreForPods> {
  const host = await hostForPods(stage);
  const started = await stores[kind]?.();
  if (!started?.server) throw new Error(`there is no store ${kind}`);
  const { store, server, files = server.dir, opening, usualCredentials } = started;
  const link = await linkTo({ host: '127.0.0.1', port: server.port }, 0, host);
  atEnd(async () => {
    await link.close();
    await started.stop();
  });
  return {
    store,
    server,
    files,
    link,
    endpoint: `http://${host ?? '127.0.0.1'}:${link.port}`,
    credentials: usualCredentials ?? opening[1],
    skip:
      stage.bench.kubernetes === 'real' &&
      host === undefined &&
      'the store is on this machine, which is not in the network of the nodes',
  };
}

/** This machine's address in the network of the nodes; `undefined` in the sandbox, whose pods have the machine's own network. */
export async function hostForPods({ kubectl, bench }: Stage): Promise<string | undefined> {
  if (bench.kubernetes === 'sandbox') return undefined;
  const path = 'jsonpath={.items[*].status.addresses[?(@.type=="InternalIP")].address}';
  const nodes = (await kubectl('get', 'nodes', '--output', path)).trim().split(' ');
  const own = Object.values(networkInterfaces()).flatMap((each) => each ?? []);
  return own.find(({ address, cidr, family }) => {
    if (family !== 'IPv4' || cidr === null) return false;
    const network = new BlockList();
    network.addSubnet(address, Number(cidr.split('/')[1]));
    return nodes.some((node) => network.check(node));
  })?.address;
}

/** A backup destination in the S3 store, with its Secret applied. */
export async function s3Destination(stage: Stage, { endpoint, credentials }: StoreForPods): Promise<object> {
  await stage.apply({
    apiVersion: 'v1',
    kind: 'Secret',
    metadata: { name: 'store' },
    stringData: credentials,
  });
  return { s3: { bucket: 'backups', prefix: 'quorate', endpoint, forcePathStyle: true, secret: 'store' } };
}
