import { type Bus, connectBus } from '../../../libs/bus/bus.ts';
import type { Endpoints } from '../../../libs/inspect/fleet/endpoints.ts';
import { connectKube } from '../../../libs/kube/client.ts';
import { serveKubes } from '../../../libs/kube/registered/serve.ts';
import { natsAccess } from '../../../libs/service/access.ts';
import { natsSettings, readConfig } from '../../../libs/service/config.ts';
import type { Log } from '../../../libs/service/log.ts';
import { apiOf, type Sources } from './api.ts';
import { createFleet } from './fleet.ts';
import { serveConsole } from './http.ts';
import { readPage } from './page.ts';
import { kubernetesUsers, owner } from './users.ts';

export interface ConsoleOptions extends Pick<Sources, 'mayApply' | 'forecastInCluster'> {
  place: Endpoints;
  /** The namespace of the Secrets that register other Kubernetes clusters. */
  kubesNamespace: string | undefined;
  /**
   * The token of the single local user. Without it, the console listens on all interfaces and requires Kubernetes
   * tokens.
   */
  token: string | undefined;
  port: number;
  /** Called once the page can be opened. */
  listening(port: number): void;
  log: Log;
  signal: AbortSignal;
}

/** Runs until the signal is aborted. Throws if the local clusters cannot be listed, or the port cannot be bound. */
export async function runConsole(options: ConsoleOptions): Promise<void> {
  const { place, kubesNamespace, token, port, log } = options;
  const { kube: id, kubeconfigPath, namespaces, natsUrl } = place;
  const stop = new AbortController();
  const signal = AbortSignal.any([options.signal, stop.signal]);
  const home = connectKube({ id, kubeconfigPath, namespaces });
  const fleet = createFleet(natsUrl);
  const kubeconfigs = new Map<string, string>();
  const present = new Map<string, typeof home>();
  let bus: Bus | undefined;
  const api = apiOf({
    ...options,
    fleet,
    bus: () => bus,
    users:
      token === undefined
        ? kubernetesUsers(id, (own) => connectKube({ id, kubeconfigPath, token: own }))
        : owner(token, home),
    reach(kube, user) {
      if (kube === id) return { id, kubeconfigPath, token: user.token };
      const kubeconfig = kubeconfigs.get(kube);
      return kubeconfig !== undefined && present.has(kube) ? { id: kube, kubeconfig } : undefined;
    },
  });
  // Kubernetes state is also shown while NATS is down.
  const reachBus = async () => {
    if (natsUrl === undefined) return;
    const access = { ...natsAccess(readConfig(natsSettings)), url: natsUrl };
    bus = await connectBus({ ...access, name: 'quorate console', streams: 'as they are', log, signal });
  };
  const serve = async () => {
    const page = await readPage();
    options.listening(await serveConsole({ page, api, port, isLocal: token !== undefined, log, signal }));
  };
  const follow = () =>
    serveKubes({
      home,
      namespace: kubesNamespace,
      present,
      serve: fleet.follow,
      log,
      signal,
      connect(registration) {
        kubeconfigs.set(registration.id, registration.kubeconfig);
        return connectKube({ ...registration, namespaces });
      },
    });
  await Promise.all([reachBus, serve, follow].map((part) => part().catch((error) => stop.abort(error))));
  await Promise.all([home.close(), bus?.connected() && bus.close()]);
  if (!options.signal.aborted) throw stop.signal.reason;
}
