import { messageOf, type QuorateError } from '../../errors/catalogue.ts';
import { backoffMs, wait } from '../../service/backoff.ts';
import type { Log } from '../../service/log.ts';
import type { WatchableKube } from '../client.ts';
import { type KubeObject, resourceTypes } from '../object.ts';
import { watchObjects } from '../watch.ts';
import { type Refusal, type Registration, registrationLabel, registrationsOf } from './registration.ts';

export interface ServeOptions {
  /** The Kubernetes cluster that this process runs in. */
  home: WatchableKube;
  /** The namespace of the registration Secrets. Without it, only `home` is managed. */
  namespace: string | undefined;
  /** The currently managed clusters by ID. `serveKubes` updates it. */
  present: Map<string, WatchableKube>;
  /** `serveKubes` closes the connection. */
  connect(registration: Registration): WatchableKube;
  /** Manages one Kubernetes cluster until the signal is aborted. */
  serve(kube: WatchableKube, log: Log, signal: AbortSignal): Promise<void>;
  /** Called once per invalid Secret and reason. */
  refused?(refusal: Refusal): Promise<void>;
  log: Log;
  signal: AbortSignal;
}

const retry = { baseMs: 1000, capMs: 60_000 };

/**
 * Manages the home cluster and each registered one independently. New, changed and removed registrations take effect
 * within seconds. An error of the home cluster is fatal. A registered cluster is retried with backoff.
 */
export async function serveKubes(options: ServeOptions): Promise<void> {
  const { home, present, log } = options;
  const stop = new AbortController();
  const signal = AbortSignal.any([options.signal, stop.signal]);
  const others = serveRegistered({ ...options, signal });
  // A failure of either stops the other. Both finish before the caller closes their resources.
  present.set(home.id, home);
  const running = [options.serve(home, log.child({ kube: home.id }), signal), others];
  await Promise.all(running.map((each) => each.catch((error) => stop.abort(error))));
  if (!options.signal.aborted) throw stop.signal.reason;
}

interface Served {
  kubeconfig: string;
  stop: AbortController;
  ended: Promise<void>;
}

async function serveRegistered(options: ServeOptions): Promise<void> {
  const { home, namespace, log, signal } = options;
  if (namespace === undefined) return;
  const secrets = new Map<string, KubeObject>();
  const served = new Map<string, Served>();
  const ending = new Set<Promise<void>>();
  /** The invalid Secrets that were already reported. */
  let reported = new Set<string>();

  const end = (id: string): Promise<void> | undefined => {
    const before = served.get(id);
    served.delete(id);
    before?.stop.abort();
    return before?.ended;
  };

  const begin = (registration: Registration): void => {
    const { id, kubeconfig } = registration;
    const ended = end(id);
    const stopOne = new AbortController();
    const one = log.child({ kube: id });
    const run = async () => {
      await ended;
      one.info({}, 'managing a registered Kubernetes cluster');
      await serveUntilStopped(options, registration, one, AbortSignal.any([signal, stopOne.signal]));
    };
    const running = run().finally(() => ending.delete(running));
    ending.add(running);
    served.set(id, { kubeconfig, stop: stopOne, ended: running });
  };

  const compare = (): void => {
    const { registered, refused } = registrationsOf([...secrets.values()], home.id);
    for (const id of [...served.keys()]) {
      if (registered.has(id)) continue;
      log.info({ kube: id }, 'a Kubernetes cluster is no longer registered');
      void end(id);
    }
    for (const registration of registered.values()) {
      if (served.get(registration.id)?.kubeconfig !== registration.kubeconfig) begin(registration);
    }
    for (const refusal of refused) if (!reported.has(newsOf(refusal))) tell(refusal);
    reported = new Set(refused.map(newsOf));
  };

  const tell = (refusal: Refusal): void => {
    const { secret, error } = refusal;
    const { code, help } = error;
    log.error(
      { secret: secret.metadata.name, code, help, reason: messageOf(error) },
      'a registration Secret is invalid',
    );
    options.refused?.(refusal).catch((problem) => {
      log.warn(
        { secret: secret.metadata.name, reason: messageOf(problem) },
        'cannot report the error on that Secret',
      );
    });
  };

  const type = resourceTypes.secret;
  const labels = { [registrationLabel]: true } as const;
  for await (const change of watchObjects({ kube: home, type, namespace, labels, log, signal })) {
    if (change.type === 'listing') continue;
    if (change.type === 'listed') {
      secrets.clear();
      for (const secret of change.items) secrets.set(secret.metadata.name, secret);
    } else if (change.type === 'deleted') secrets.delete(change.object.metadata.name);
    else secrets.set(change.object.metadata.name, change.object);
    compare();
  }
  await Promise.all(ending);
}

const newsOf = ({ secret: { metadata }, error }: Refusal): string =>
  `${metadata.uid}/${metadata.resourceVersion}/${messageOf(error)}`;

async function serveUntilStopped(
  { connect, serve, present }: ServeOptions,
  registration: Registration,
  log: Log,
  signal: AbortSignal,
): Promise<void> {
  for (let attempt = 0; !signal.aborted;) {
    const startedMs = performance.now();
    let kube: WatchableKube | undefined;
    try {
      kube = connect(registration);
      present.set(kube.id, kube);
      await serve(kube, log, signal);
    } catch (error) {
      const { code, help } = error as Partial<QuorateError>;
      if (!signal.aborted)
        log.error({ code, help, reason: messageOf(error) }, 'cannot manage a Kubernetes cluster; retrying');
    } finally {
      present.delete(registration.id);
      await kube?.close();
    }
    // Reset the backoff after a stable period.
    if (performance.now() - startedMs > retry.capMs) attempt = 0;
    await wait(backoffMs(attempt++, retry), signal);
  }
}
