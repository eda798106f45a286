import { createRequire, registerHooks } from 'node:module';
import type { KubeConfig } from '@kubernetes/client-node';

/** What we use of Kubernetes' client library: it reads kubeconfigs. */
interface Library {
  KubeConfig: typeof KubeConfig;
  /** The library's own parser, so that validation sees exactly what the library loads. */
  parseYaml(text: string): unknown;
}

const entry = '@kubernetes/client-node/dist/config.js';

/** Replaces the 50 MiB of generated models, which only `makeApiClient` needs. */
const withoutModels = 'data:text/javascript,export let createConfiguration, ServerConfiguration';

let library: Library | undefined;

/** Loaded on first use. A pod with a service account never needs it. */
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
