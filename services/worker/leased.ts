import { randomUUID } from 'node:crypto';
import { once } from 'node:events';
import type { z } from 'zod';
import { openHistoryMove } from '../../libs/bus/history.ts';
import { retentionOf } from '../../libs/bus/retention.ts';
import { messageOf } from '../../libs/errors/catalogue.ts';
import { leaseAt } from '../../libs/kube/lease.ts';
import { kubesOf } from '../../libs/kube/registered/settings.ts';
import { answersPing, canReach, greets } from '../../libs/members/client/proxied.ts';
import { knock } from '../../libs/members/client/socket.ts';
import { addressOf } from '../../libs/members/names.ts';
import type { Service, ServiceContext } from '../../libs/service/run.ts';
import { type Candidate, campaign, type Term } from './election.ts';
import type { workerSettings } from './settings.ts';

type Context = ServiceContext<z.infer<typeof workerSettings>>;

/** Makes a service that stops writing when its term ends. Without a Lease there is no term. */
export type ServiceInTerm = (term?: Term) => Service<typeof workerSettings>;

/** Runs the service while this process holds the Lease, and restarts it for each term. */
export const whileLeased =
  (serviceIn: ServiceInTerm): Service<typeof workerSettings> =>
  async (context) => {
    const { config, log, signal, health, metrics } = context;
    const { QUORATE_LEASE: path, QUORATE_LEASE_ROLE: role, QUORATE_LEASE_MS: durationMs } = config;
    if (path === undefined) return serviceIn()(context);
    const { home } = kubesOf(config);
    const addresses = role === 'standby' ? [] : ownAddressesOf(config);
    const candidate: Candidate = {
      lease: leaseAt(home, path, durationMs, addresses),
      holdsAlone: role !== 'shared',
      namesAddresses: addresses.length > 0,
      holder: role === 'shared' ? 'workers' : `${config.QUORATE_INSTANCE}_${randomUUID()}`,
      isStandby: role === 'standby',
      isFit: () => areListening(config, durationMs / 4),
      reaches: (addresses) => reachesAny(addresses, durationMs / 20),
      durationMs,
      log,
    };
    const lasting = metrics.getMetricsAsArray().map(({ name }) => name);
    while (!signal.aborted) {
      health.ready(candidate.isStandby ? {} : { Lease: () => Promise.reject(new Error('not held')) });
      const term = await campaign(candidate, signal);
      if (!term) break;
      log[candidate.isStandby ? 'warn' : 'info']({ role }, 'the Lease is held; reconciling begins');
      // After an error the process ends, and the Lease expires: some part may still be writing.
      await serveTerm(serviceIn(term), term, context);
      // Other workers go on under the same name.
      if (role === 'shared') term.lock.stop();
      else await term.release();
      if (!signal.aborted)
        log.warn(
          { role, reason: messageOf(term.lock.signal.reason ?? 'it was handed over') },
          'the Lease is no longer held; reconciling has stopped',
        );
      for (const { name } of metrics.getMetricsAsArray())
        if (!lasting.includes(name)) metrics.removeSingleMetric(name);
    }
    await home.close();
  };

/** Its own port, and the servers in other pods. See lost-holder.ts. */
function ownAddressesOf(config: Context['config']): string[] {
  const { QUORATE_POD_IP: ip, QUORATE_HTTP_PORT: port, QUORATE_LEASE_NEEDS: servers } = config;
  if (ip === undefined || !port) return [];
  return [addressOf(ip, port), ...servers.filter((address) => !address.startsWith('127.0.0.1:'))];
}

async function serveTerm(
  service: Service<typeof workerSettings>,
  term: Term,
  context: Context,
): Promise<void> {
  const handedBack = new AbortController();
  const signal = AbortSignal.any([context.signal, term.lock.signal, handedBack.signal]);
  const serving = service({ ...context, signal }).catch((error: unknown) => {
    // It was still waiting for a server.
    if (!signal.aborted) throw error;
  });
  await Promise.race([serving, term.wanted.aborted || once(term.wanted, 'abort')]);
  if (signal.aborted) return serving;
  const stop = () => {
    handedBack.abort();
    return serving;
  };
  if (context.config.QUORATE_LEASE_ROLE !== 'standby') return stop();
  await moveHistory(context, stop, signal).catch((error: unknown) =>
    context.log.warn({ reason: messageOf(error) }, 'the history was not moved, and stays in this pod'),
  );
  await stop();
}

/** How long the main NATS may take to be reachable through its Service, in milliseconds. */
const reachedWithinMs = 30_000;

/** Most of it is copied while reconciling goes on, and the rest when that has stopped. */
async function moveHistory(
  { config, log }: Context,
  stop: () => Promise<void>,
  ended: AbortSignal,
): Promise<void> {
  const { NATS_URL: from, QUORATE_MAIN_NATS_URL: to, NATS_USER: user, NATS_PASSWORD: password } = config;
  if (to === undefined) return;
  const streams = retentionOf(config);
  const signal = AbortSignal.any([ended, AbortSignal.timeout(reachedWithinMs)]);
  await using move = await openHistoryMove({ from, to, user, password, streams, log, signal });
  await move.copy();
  await stop();
  await move.copy();
  await move.forget();
}

/** Connects each time, because an open connection does not notice a node's power loss. No proxy stands before a server in this pod. */
async function isListening(address: string, natsUrl: string, timeoutMs: number): Promise<boolean> {
  if (address.startsWith('127.0.0.1:')) return (await knock(address, timeoutMs)) === 'accepted';
  // NATS would log each PING without a login as an error.
  return natsUrl === `nats://${address}` ? greets(address, timeoutMs) : answersPing(address, timeoutMs);
}

async function areListening(config: Context['config'], timeoutMs: number): Promise<boolean> {
  const checks = config.QUORATE_LEASE_NEEDS.map((address) =>
    isListening(address, config.NATS_URL, timeoutMs),
  );
  return (await Promise.all(checks)).every(Boolean);
}

const reachesAny = async (addresses: string[], timeoutMs: number): Promise<boolean> =>
  (await Promise.all(addresses.map((address) => canReach(address, timeoutMs)))).some(Boolean);
