import { addressesOf, type Living } from './living.ts';

/** The clients of tests read the Secret from the API, so they need not wait for a kubelet. */
const quickTls = { clientGracePeriod: '10s' };

/** The chapter of engines whose members can speak TLS: they turn to it while clients write, who follow when they are told to. */
export async function turnsToTls(living: Living): Promise<void> {
  const { life, patch, until, readBinding, rests, pods } = living;
  await patch({ tls: quickTls, ...life.withTls });
  await until('applications are told to come with TLS', readBinding);
  await rests(pods().length);
  /** Some members take no client, whatever it comes with. */
  const isTaken = (endpoint: string) => {
    const client = life.connect(endpoint, { timeoutMs: 2000 });
    const range = client.range('none').then(
      () => true,
      () => false,
    );
    return range.finally(() => client.close());
  };
  await until('nobody comes without TLS any more', async () => {
    const taken = await Promise.all(addressesOf(pods(), life.port).map(isTaken));
    return !taken.includes(true);
  });
}
