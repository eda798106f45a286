import { dirname, join, relative } from 'node:path';
import type { SourceFile } from './sources.ts';

/** Imports point one way, and each third-party library has one place. Any import not listed here is a finding. */
const mayImport: Record<string, string[]> = {
  'libs/errors': [],
  'libs/certificates': [],
  'libs/service': ['libs/errors'],
  'libs/kube': ['libs/errors', 'libs/service'],
  'libs/bus': ['libs/errors', 'libs/service', 'libs/kube/key.ts', 'libs/kube/object.ts'],
  'libs/queue': ['libs/errors', 'libs/service'],
  'libs/compat': ['libs/errors', 'libs/kube'],
  'libs/reconciler': ['libs/errors', 'libs/kube', 'libs/compat'],
  'libs/store': ['libs/errors'],
  'libs/members': [
    'libs/errors',
    'libs/compat',
    'libs/certificates',
    'libs/reconciler',
    'libs/kube',
    'libs/store/destination.ts',
    'libs/service/version.ts',
  ],
  'libs/controllers': [
    'libs/errors',
    'libs/compat',
    'libs/reconciler',
    'libs/members',
    'libs/kube',
    'libs/store/destination.ts',
  ],
  'libs/usage': ['libs/errors', 'libs/reconciler', 'libs/members', 'libs/kube'],
  'libs/inspect': ['libs'],
  'libs/engines': [
    // The lists of all kinds, and the kinds of the archived operators.
    'libs/controllers',
    'libs/errors',
    'libs/certificates',
    'libs/reconciler',
    'libs/members',
    'libs/kube/object.ts',
    'libs/kube/definition.ts',
    'libs/kube/memory-kube.ts',
    'libs/sdk/moved.ts',
    'libs/sdk/engine.ts',
    'libs/sdk/plan.ts',
    'libs/sdk/internal',
    'libs/sdk/testing',
  ],
  'libs/sandbox': [
    'libs/errors',
    'libs/certificates',
    'libs/service',
    'libs/kube/object.ts',
    'libs/kube/models.ts',
  ],
  'libs/sdk': ['libs'],
  'services/watcher': ['libs'],
  'services/worker': ['libs'],
  'services/observer': ['libs'],
  'services/operator': ['libs', 'services/watcher', 'services/worker', 'services/observer'],
  'services/backup': ['libs'],
  'services/companion': ['libs'],
  'services/node-agent': ['libs'],
  'services/cli/commands/ui.ts': ['libs', 'services/cli', 'services/console/server'],
  'services/cli': ['libs'],
  // Browser code imports only the server's response types, which are in the model.
  'services/console/page': ['libs', 'services/console/model'],
  'services/console/model': ['libs'],
  'services/console': ['libs', 'libs/service/cache.ts'],
  // The reference lists the commands and metrics that the services really have.
  'deploy/docs/cli.ts': ['libs', 'deploy', 'services/cli/program.ts'],
  'deploy/docs/metrics.ts': ['libs', 'deploy', 'services/watcher', 'services/worker', 'services/observer'],
  deploy: [
    'libs',
    'services/node-agent/settings.ts',
    'services/cli/toolchain',
    ...['watcher', 'worker', 'console'].map((name) => `services/${name}/settings.ts`),
  ],
  // What judges Quorate shares no code with it.
  'test/explore/checks': [],
  'test/explore/clients': ['test/explore/workloads', 'test/support/random.ts'],
  'test/explore/workloads': ['test/support/random.ts'],
  test: ['libs', 'services', 'deploy'],
};

/** Packages wrapped by one of our libraries. Database drivers are up to each engine. */
const keptBehind: Record<string, string[]> = {
  '@kubernetes/client-node': ['libs/kube'],
  '@peculiar/x509': ['libs/certificates'],
  undici: ['libs/kube', 'libs/sandbox', 'test'],
  '@nats-io/': ['libs/bus', 'libs/engines', 'test'],
  bullmq: ['libs/queue', 'test'],
  ioredis: ['libs/queue', 'libs/engines', 'test'],
  '@platformatic/kafka': ['libs/engines', 'test'],
  mongodb: ['libs/engines', 'test'],
  mysql2: ['libs/engines', 'test'],
  pg: ['libs/engines', 'test'],
  '@grpc/': ['libs/engines', 'test/kubernetes'],
  'prom-client': ['libs/service', 'services'],
  '@aws-sdk/': ['libs/store'],
  '@azure/': ['libs/store', 'test'],
  'google-auth-library': ['libs/store'],
  react: ['services/console/page'],
  esbuild: ['services/console/server/build.ts'],
  '@opentelemetry/': ['libs/service/trace-export.ts'],
};

export function importFindings(files: SourceFile[]): string[] {
  return files.flatMap(({ path, text }) =>
    [
      ...text.matchAll(/^(?:import|export)[^'"]*?from '([^']+)';|^import '([^']+)';|\bimport\('([^']+)'\)/gm),
    ].flatMap((match) => {
      const target = match[1] ?? match[2] ?? match[3] ?? '';
      const finding = target.startsWith('.') ? ownFinding(path, target) : packageFinding(path, target);
      return finding === undefined ? [] : [`${path}: ${finding}`];
    }),
  );
}

const within = (path: string, place: string): boolean => path === place || path.startsWith(`${place}/`);

function placeOf(path: string): string | undefined {
  return Object.keys(mayImport).find((place) => within(path, place));
}

function ownFinding(path: string, target: string): string | undefined {
  if (!/\.(tsx?|json|css)$/.test(target)) return `imports ${target} without its extension`;
  const place = placeOf(path);
  const imported = relative('.', join(dirname(path), target));
  if (place === undefined) return 'lies in no place that test/checks/imports.ts knows';
  // Any test may import from test/.
  if (within(imported, place) || (isTest(path) && within(imported, 'test'))) return undefined;
  const allowed = mayImport[place] ?? [];
  return allowed.some((each) => within(imported, each)) ? undefined : `${place} must not import ${imported}`;
}

function packageFinding(path: string, target: string): string | undefined {
  const kept = Object.entries(keptBehind).find(([name]) => target === name || target.startsWith(name));
  if (!kept) return undefined;
  return kept[1].some((place) => within(path, place)) ? undefined : `${target} stays behind ${kept[1][0]}`;
}

const isTest = (path: string): boolean => path.endsWith('.test.ts');
