import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { test } from 'node:test';
import { promisify } from 'node:util';

/** Loads all that the operator loads at its start, reads a kubeconfig, and prints the URL of each module. */
const program = `
import { registerHooks } from 'node:module';
registerHooks({ load: (url, context, next) => (console.log(url), next(url, context)) });
await import('./libs/engines/index.ts');
await import('./libs/service/run.ts');
await import('./services/operator/service.ts');
console.log(process.moduleLoadList.join());
(await import('./libs/kube/kubeconfig.ts')).parseKubeconfig('kind: Config');`;

test('a process loads nothing large that it may never need', async () => {
  const { stdout } = await promisify(execFile)(process.execPath, ['--input-type=module', '--eval', program]);
  const isLoaded = (part: string) => stdout.includes(`/node_modules/${part}`);
  assert.ok(isLoaded('bullmq/') && isLoaded('@kubernetes/client-node/dist/config.js'));
  const large = [
    ...[
      'mongodb/',
      'mysql2/',
      'pg/',
      '@grpc/',
      '@platformatic/kafka/',
      '@peculiar/',
      '@aws-sdk/',
      '@azure/',
      'google-auth-library/',
    ],
    ...['@opentelemetry/sdk', '@kubernetes/client-node/dist/gen/models/'],
  ];
  assert.deepEqual(large.filter(isLoaded), []);
  assert.ok(
    stdout.includes('NativeModule http,') && !stdout.includes('internal/deps/undici'),
    "Node's own undici",
  );
});
