import { randomUUID } from 'node:crypto';
import type { Agent as PlainAgent } from 'node:http';
import { Agent } from 'node:https';
import type { Readable } from 'node:stream';
import {
  type BlobItem,
  BlobServiceClient,
  type ListBlobsHierarchySegmentResponse as Page,
  StorageSharedKeyCredential,
} from '@azure/storage-blob';
import { QuorateError } from '../errors/catalogue.ts';
import { workloadIdentity } from './azure-identity.ts';
import { chunksOf } from './chunks.ts';
import type { StoreDestination } from './destination.ts';
import { proxyAwareAgent } from './proxy.ts';
import type { Send } from './requests.ts';
import { entryOf } from './secret.ts';
import { type Backend, checkRange, prefixOf, type ScanOptions } from './store.ts';

/** There are 50,000 blocks at most, so a blob has up to 781 GiB. */
const blockBytes = 16 << 20;

/** The sovereign clouds, by their names in Azure's Go SDK. */
const clouds: Record<string, string> = {
  AzureChinaCloud: 'core.chinacloudapi.cn',
  AzureGermanCloud: 'core.cloudapi.de',
  AzureUSGovernmentCloud: 'core.usgovcloudapi.net',
};

/** Replaces the SDK's proxy agent. Like that agent, it uses HTTP_PROXY for https too if HTTPS_PROXY is not set. */
function tunnelOptions(url: string): { agent?: PlainAgent } {
  const { env } = process;
  const proxy = env['HTTPS_PROXY'] || env['https_proxy'] || env['HTTP_PROXY'] || env['http_proxy'];
  return proxy && url.startsWith('https:')
    ? { agent: proxyAwareAgent(Agent, { ...env, https_proxy: proxy }) }
    : {};
}

export function openAzure(
  { container: name, endpoint, secret }: NonNullable<StoreDestination['azure']>,
  entries: Record<string, string>,
  send: Send,
): Backend {
  const identity = secret === undefined ? workloadIdentity(process.env) : undefined;
  if (identity && endpoint === undefined)
    throw new QuorateError(
      'CONFIG_INVALID',
      'without a secret, azure.endpoint must name the storage account',
    );
  const account = (): string => entryOf(entries, 'AZURE_STORAGE_ACCOUNT', 'storage-account');
  const url =
    endpoint ?? `https://${account()}.blob.${clouds[entries['cloud']?.trim() ?? ''] ?? 'core.windows.net'}`;
  const container = new BlobServiceClient(
    url,
    identity ??
      new StorageSharedKeyCredential(account(), entryOf(entries, 'AZURE_STORAGE_KEY', 'storage-key')),
    { retryOptions: { maxTries: 4, retryDelayInMs: 500 }, ...tunnelOptions(url) },
  ).getContainerClient(name);
  async function* pages(
    folder: string,
    signal: AbortSignal,
    { isShallow, pageSize: maxPageSize = 1000 }: ScanOptions = {},
  ): AsyncGenerator<Page['segment']> {
    let continuationToken: string | undefined;
    do {
      const page: Page = await send(signal, async ({ signal: abortSignal }) => {
        const options = { prefix: prefixOf(folder), includeMetadata: true, abortSignal };
        const listing = isShallow
          ? container.listBlobsByHierarchy('/', options)
          : container.listBlobsFlat(options);
        return (await listing.byPage({ maxPageSize, ...(continuationToken && { continuationToken }) }).next())
          .value;
      });
      yield page.segment;
      ({ continuationToken } = page);
    } while (continuationToken);
  }
  async function remove(name: string, signal: AbortSignal): Promise<void> {
    await send(signal, ({ signal: abortSignal }) =>
      container.getBlobClient(name).deleteIfExists({ abortSignal }),
    );
  }
  return {
    async write(name, source, signal) {
      const blob = container.getBlockBlobClient(name);
      const ids: string[] = [];
      let sending: Promise<unknown> = Promise.resolve();
      for await (const { chunk, isLast } of chunksOf(source, () => blockBytes)) {
        if (isLast && ids.length === 0)
          return void (await send(signal, ({ signal: abortSignal, paced }) =>
            blob.upload(() => paced(chunk), chunk.length, { abortSignal }),
          ));
        // One block is sent while the next is read.
        await sending;
        // A blob's block ids must be of one length, also those that an SDK has left uncommitted.
        const id = btoa(randomUUID().padEnd(48, '0'));
        ids.push(id);
        sending = send(signal, ({ signal: abortSignal, paced }) =>
          blob.stageBlock(id, () => paced(chunk), chunk.length, { abortSignal }),
        );
        sending.catch(() => undefined);
      }
      await sending;
      await send(signal, ({ signal: abortSignal }) => blob.commitBlockList(ids, { abortSignal }));
    },
    async read(name, signal, offset = 0) {
      // Reads are resumed in open.ts, for all stores alike.
      const { readableStreamBody, contentRange } = await send(signal, ({ signal: abortSignal }) =>
        container.getBlobClient(name).download(offset, undefined, { abortSignal, maxRetryRequests: 0 }),
      );
      checkRange(offset, contentRange);
      return readableStreamBody as Readable;
    },
    async *scan(folder, signal, options) {
      for await (const { blobItems, blobPrefixes = [] } of pages(folder, signal, options))
        yield [...blobItems.filter((each) => !isDirectory(each)), ...blobPrefixes].map(({ name }) => name);
    },
    // Only Azure's management API shows lifecycle policies.
    mayExpire: async () => true,
    delete: remove,
    async deleteEmpty(folder, signal) {
      const directories: string[] = [];
      for await (const { blobItems } of pages(`${folder}*`, signal))
        directories.push(...blobItems.filter(isDirectory).map(({ name }) => name));
      const own = directories.filter((name) => `${name}/`.startsWith(prefixOf(folder)));
      // The deepest first: Azure refuses one that is not empty.
      for (const name of own.sort().reverse()) await remove(name, signal);
    },
  };
}

/** An account with a hierarchical namespace lists its directories as blobs, and keeps them when they are empty. */
const isDirectory = ({ metadata }: BlobItem): boolean => metadata?.['hdi_isfolder'] === 'true';
