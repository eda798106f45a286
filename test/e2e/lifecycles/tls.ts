import { addressesOf, type RunningCluster } from './running-cluster.ts';

/** The clients of tests read the Secret from the API, so they need not wait for a kubelet. */
const quickTls = { clientGracePeriod: '10s' };

/** The phase for engines with TLS support: enables TLS while clients write. Clients switch when the binding says so. */
export async function enablesTls(living: RunningCluster): Promise<void> {
  const { lifecycle, patch, until, readBinding, settles, pods } = living;
  await patch({ tls: quickTls, ...lifecycle.withTls });
  await until('applications are told to come with TLS', readBinding);
  await settles(pods().length);
  /** Some members accept no clients, with or without TLS. */
  const isTaken = (endpoint: string) => {
    const client = lifecycle.connect(endpoint, { timeoutMs: 2000 });
    const range = client.range('none').then(
      () => true,
      () => false,
    );
    return range.finally(() => client.close());
  };
  await until('plaintext connections are refused', async () => {
    const taken = await Promise.all(addressesOf(pods(), lifecycle.port).map(isTaken));
    return !taken.includes(true);
  });
}
