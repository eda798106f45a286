import { runService } from '../../libs/service/run.ts';
import { runConsole } from './server/console.ts';
import { consoleSettings } from './settings.ts';

/** The console as a service, for users with a Kubernetes token. `quorate ui` runs it for one user. */
await runService('console', consoleSettings, async ({ config, log, signal, health }) => {
  let isListening = false;
  // It stays ready while NATS or an API server is down, and reports that on the page.
  health.ready({ 'the page': () => isListening });
  const { QUORATE_KUBE: kube, QUORATE_NAMESPACES: namespaces, NATS_URL: natsUrl } = config;
  await runConsole({
    place: { kube, kubeconfigPath: undefined, namespaces, natsUrl },
    kubesNamespace: config.QUORATE_KUBES_NAMESPACE,
    token: undefined,
    mayApply: config.QUORATE_CONSOLE_APPLY === 'true',
    port: config.QUORATE_CONSOLE_PORT,
    listening(port) {
      isListening = true;
      log.info({ port }, 'the console listens');
    },
    log,
    signal,
  });
});
