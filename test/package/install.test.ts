import assert from 'node:assert/strict';
import { execFile, spawn } from 'node:child_process';
import { once } from 'node:events';
import { globSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { delimiter, join, resolve } from 'node:path';
import { after, describe, type TestContext, test } from 'node:test';
import { promisify } from 'node:util';
import { version } from '../../libs/service/version.ts';
import { until } from '../support/wait.ts';

/** Quorate as people install it: into an empty folder, on a machine whose Node is 20. */

const dir = mkdtempSync(join(tmpdir(), 'quorate-package-'));
after(() => rmSync(dir, { recursive: true, force: true }));

const run = async (cwd: string, env: NodeJS.ProcessEnv, ...[program = '', ...args]: string[]) =>
  (await promisify(execFile)(program, args, { cwd, env, maxBuffer: 2 ** 26 })).stdout;

/** Not `--prefer-offline`: without a lock file, a new package may need a version that npm's cached lists lack. */
const install = ['npm', 'install', '--no-audit', '--no-fund', '--loglevel=error'];

/** Without the checkout's programs and npm's script variables. */
const plain = Object.fromEntries(
  Object.entries(process.env).filter(([name]) => !/^(npm_|NODE_TEST_|NODE_COMPILE_|KUBECONFIG$)/.test(name)),
);
const node20 = `node-linux-${process.arch}`;
await run(dir, process.env, ...install, '--prefix', join(dir, 'node'), `${node20}@20.19.0`);
const folders = (process.env['PATH'] ?? '')
  .split(delimiter)
  .filter((folder) => !folder.includes('node_modules'));
const env = {
  ...plain,
  PATH: [join(dir, 'node/node_modules', node20, 'bin'), ...folders].join(delimiter),
  XDG_CACHE_HOME: join(dir, 'cache'),
};

/** A repository of the files as they are now, committed or not. */
const repository = join(dir, 'repository');
mkdirSync(repository);
const copy =
  'git ls-files -z --cached --others --exclude-standard | tar --null --ignore-failed-read -T - -c | tar -x -C "$1"';
await run('.', env, 'sh', '-c', copy, 'sh', repository);
await run(
  repository,
  env,
  'sh',
  '-c',
  'git init -q && git add -A && git -c user.name=test -c user.email=test@example.com commit -qm test',
);

async function installed(name: string, source: string) {
  const folder = join(dir, name);
  mkdirSync(folder);
  await run(folder, env, ...install, '--prefix', folder, source);
  return {
    folder,
    sh: (line: string, more = {}) => run(folder, { ...env, ...more }, 'bash', '-o', 'pipefail', '-c', line),
  };
}

function start(t: TestContext, folder: string, ...args: string[]) {
  // Not by npx, which would put the package's Node first on PATH.
  const child = spawn(join(folder, 'node_modules/.bin/quorate'), args, { cwd: folder, env });
  const exited = once(child, 'close');
  t.after(() => Promise.all([child.kill('SIGINT'), exited]));
  let output = '';
  for (const stream of [child.stdout, child.stderr]) stream.on('data', (chunk) => (output += chunk));
  return async (pattern: RegExp) => {
    await until(`it says ${pattern}`, () => pattern.test(output) || child.exitCode !== null, 120_000);
    return pattern.exec(output) ?? assert.fail(output);
  };
}

async function runsTheExample(t: TestContext, { folder, sh }: Awaited<ReturnType<typeof installed>>) {
  assert.match(await sh('node --version'), /^v20\./);
  assert.equal(await sh('npx quorate --version'), `${version}\n`);
  assert.deepEqual(
    globSync(['**/*.test.*', '**/testing', 'test'], {
      cwd: join(folder, 'node_modules/quorate'),
      exclude: ['node_modules'],
    }),
    [],
  );
  const report = start(t, folder, 'up', '--example');
  const [scenario = ''] = await report(/^[\s\S]*?(?=\nIn another terminal)/);
  assert.ok(scenario.trim().split('\n').length <= 12, scenario);
  const [, kubeconfig] = await report(/^KUBECONFIG=(.*)$/m);
  const KUBECTL = process.env['KUBECTL'] ?? 'kubectl';
  const user = {
    KUBECONFIG: kubeconfig,
    PATH: [join(folder, 'node_modules/.bin'), resolve(KUBECTL, '..'), env.PATH].join(delimiter),
  };
  const typed = (line: string) => sh(line, user);
  assert.match(
    await typed(
      "kubectl get etcd example-etcd-cluster -o yaml | sed 's/size: 3/size: 5/' | npx quorate plan -f -",
    ),
    /5 of 5 available/,
  );
  const [, address = ''] = await start(t, folder, 'ui', '--no-open')(/is at (\S+)/);
  assert.match(await (await fetch(address)).text(), /<title>Quorate</);
  return typed;
}

describe('an installation', { concurrency: 2 }, () => {
  test('from git runs the example', async (t) => {
    await runsTheExample(t, await installed('from-git', `git+file://${repository}`));
  });

  test('from the tarball runs the example, a backup and its restore, the kubectl plugin and programs that import it', async (t) => {
    await run('.', process.env, 'npm', 'pack', '--loglevel=error', '--pack-destination', dir);
    const user = await installed('from-tarball', join(dir, `quorate-${version}.tgz`));
    const typed = await runsTheExample(t, user);

    const keys = async (flags: string) =>
      JSON.parse(await typed(`kubectl quorate ${flags} -o json`)).map(({ key }: { key: string }) => key);
    const context = (await typed('kubectl config current-context')).trim();
    assert.deepEqual(await keys(`--context ${context} status`), ['etcd/default/example-etcd-cluster']);
    assert.deepEqual(await keys('-n other status'), []);
    assert.deepEqual(await keys('status -n other -A'), ['etcd/default/example-etcd-cluster']);
    await assert.rejects(typed('kubectl quorate status --context none'), /no cluster for context "none"/);
    assert.match(await typed('kubectl __complete quorate events exa'), /^example-etcd-cluster$/m);
    const completed =
      'source <(quorate completion bash); COMP_WORDS=(quorate plan --app); COMP_CWORD=2; _quorate; echo $COMPREPLY';
    assert.equal(await typed(completed), '--approve\n');

    const claim = { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } };
    const backup = {
      cluster: { kind: 'EtcdCluster', name: 'example-etcd-cluster' },
      to: { claim: { name: 'one' } },
    };
    const items = [
      { apiVersion: 'v1', kind: 'PersistentVolumeClaim', metadata: { name: 'one' }, spec: claim },
      { apiVersion: 'quorate.io/v1alpha1', kind: 'Backup', metadata: { name: 'one' }, spec: backup },
      {
        apiVersion: 'quorate.io/v1alpha1',
        kind: 'Restore',
        metadata: { name: 'one' },
        spec: { backup: 'one', cluster: { name: 'again', spec: { size: 1, version: '3.5.16' } } },
      },
    ];
    writeFileSync(
      join(user.folder, 'backup.json'),
      JSON.stringify({ apiVersion: 'v1', kind: 'List', items }),
    );
    await typed(
      'kubectl apply -f backup.json && kubectl wait --for=condition=Complete backups.quorate.io/one restores.quorate.io/one --timeout=200s',
    );

    const [, engine = ''] =
      /```js\n([^`]*(?:`[^`]+`[^`]*)*?)```/.exec(
        readFileSync('docs/development/outside-engines.md', 'utf8'),
      ) ?? [];
    writeFileSync(join(user.folder, 'idler.mts'), engine);
    assert.match(await typed('QUORATE_ENGINES=./idler.mts quorate new idler'), /^kind: Idler$/m);
    const program = `import { version } from 'quorate';
      import { ownPaths } from 'quorate/libs/members/spec.ts';
      import { ownPaths as fromSdk } from 'quorate/sdk';
      import type { Answer } from 'quorate/libs/engine/contract.ts';
      export const same: Answer<typeof ownPaths> = { ok: true, value: fromSdk };
      // @ts-expect-error It has types.
      export const wrong: number = ownPaths.image;
      console.log(version, ownPaths.image);`;
    writeFileSync(join(user.folder, 'program.mts'), program);
    await typed(
      `${resolve('node_modules/.bin/tsc')} --noEmit --strict --skipLibCheck --module nodenext program.mts`,
    );
    assert.equal(await typed('node program.mts'), `${version} spec.image\n`);
  });
});
