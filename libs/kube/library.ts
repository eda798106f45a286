import { createRequire, registerHooks } from 'node:module';
import type { KubeConfig } from '@kubernetes/client-node';

/** What we use of Kubernetes' client library: it reads kubeconfigs. */
interface Library {
  KubeConfig: typeof KubeConfig;
  /** The very parser by which it reads them, so that what we have checked is what it takes. */
  parseYaml(text: string): unknown;
}

const entry = '@kubernetes/client-node/dist/config.js';

/** In place of the generated classes of all of Kubernetes, 50 MiB, which it imports for `makeApiClient` alone. */
const withoutModels = 'data:text/javascript,export let createConfiguration, ServerConfiguration';

let library: Library | undefined;

/** Loads it at the first call: in a pod, which has a service account, nothing of it is needed. */
export function openLibrary(): Library {
  if (library !== undefined) return library;
  const require = createRequire(createRequire(import.meta.url).resolve(entry));
  const hooks = registerHooks({
    resolve: (specifier, context, next) =>
      specifier === './gen/index.js' && context.parentURL?.endsWith(entry)
        ? { url: withoutModels, format: 'module', shortCircuit: true }
        : next(specifier, context),
  });
  try {
    library = { KubeConfig: require('./config.js').KubeConfig, parseYaml: require('js-yaml').load };
    return library;
  } finally {
    hooks.deregister();
  }
}
