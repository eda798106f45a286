import type { Readable } from 'node:stream';
import { BlobServiceClient, StorageSharedKeyCredential } from '@azure/storage-blob';
import type { StoreDestination } from './destination.ts';
import { entryOf } from './secret.ts';
import { checkRange, prefixOf, type Store } from './store.ts';

/** There are 50,000 blocks at most, so a blob has up to 781 GiB. */
const blockBytes = 16 << 20;

/** The sovereign clouds, by their names in Azure's Go SDK. */
const clouds: Record<string, string> = {
  AzureChinaCloud: 'core.chinacloudapi.cn',
  AzureGermanCloud: 'core.cloudapi.de',
  AzureUSGovernmentCloud: 'core.usgovcloudapi.net',
};

export function openAzure(
  { container: name, endpoint }: NonNullable<StoreDestination['azure']>,
  entries: Record<string, string>,
): Store {
  const account = entryOf(entries, 'AZURE_STORAGE_ACCOUNT', 'storage-account');
  const key = entryOf(entries, 'AZURE_STORAGE_KEY', 'storage-key');
  const container = new BlobServiceClient(
    endpoint ?? `https://${account}.blob.${clouds[entries['cloud']?.trim() ?? ''] ?? 'core.windows.net'}`,
    new StorageSharedKeyCredential(account, key),
    { retryOptions: { maxTries: 4, retryDelayInMs: 500 } },
  ).getContainerClient(name);
  return {
    async write(name, source, abortSignal) {
      await container.getBlockBlobClient(name).uploadStream(source, blockBytes, 2, { abortSignal });
    },
    async read(name, abortSignal, offset = 0) {
      // Reads are resumed in open.ts, for all stores alike.
      const options = { abortSignal, maxRetryRequests: 0 };
      const { readableStreamBody, contentRange } = await container
        .getBlobClient(name)
        .download(offset, undefined, options);
      checkRange(offset, contentRange);
      return readableStreamBody as Readable;
    },
    async list(folder, abortSignal) {
      const found = [];
      for await (const { name, properties } of container.listBlobsFlat({
        prefix: prefixOf(folder),
        abortSignal,
      }))
        found.push({ name, sizeBytes: properties.contentLength ?? 0 });
      return found;
    },
    async delete(name, abortSignal) {
      await container.getBlobClient(name).deleteIfExists({ abortSignal });
    },
  };
}
