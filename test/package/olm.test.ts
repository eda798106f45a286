import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { globSync, readFileSync, rmSync } from 'node:fs';
import { basename, join } from 'node:path';
import { type TestContext, test } from 'node:test';
import { parse } from 'yaml';
import { bundleFiles, writeBundle } from '../../deploy/release/olm.ts';
import { ensurePrograms } from '../../services/cli/toolchain/ensure.ts';
import { buildGoPrograms } from '../images/go.ts';
import { freshFolder } from '../support/command.ts';
import { reply, startScriptedApi } from '../support/kube-api.ts';
import { startService } from '../support/service-process.ts';
import { until } from '../support/wait.ts';

const csvFile = 'manifests/quorate.clusterserviceversion.yaml';

async function bundle(t: TestContext): Promise<string> {
  const folder = join(freshFolder(t), 'bundle');
  const { helm = '' } = await ensurePrograms(['helm'], console.error);
  writeBundle(folder, helm, 'registry.example/quorate');
  return folder;
}

test('the bundle owns every CRD, and runs the given image in any namespace', async (t) => {
  const { spec } = parse(readFileSync(join(await bundle(t), csvFile), 'utf8'));
  assert.deepEqual(
    spec.customresourcedefinitions.owned.map(({ name }: { name: string }) => name).sort(),
    globSync('deploy/crds/*.yaml')
      .map((path) => basename(path, '.yaml'))
      .sort(),
  );
  const { deployments, clusterPermissions } = spec.install.spec;
  assert.ok(deployments.length > 0);
  for (const { template } of deployments.map((each: { spec: object }) => each.spec)) {
    const [{ image, env }] = template.spec.containers;
    assert.match(image, /^registry\.example\/quorate:/);
    assert.match(JSON.stringify(env), /"QUORATE_NAMESPACE","value":"\$\(POD_NAMESPACE\)"/);
    assert.ok(JSON.stringify(clusterPermissions).includes(`"${template.spec.serviceAccountName}"`));
  }
});

test("the bundle's NATS and Redis get logins, which its operator may fill in", async (t) => {
  const folder = await bundle(t);
  const { deployments, permissions } = parse(readFileSync(join(folder, csvFile), 'utf8')).spec.install.spec;
  const secrets = ['quorate-nats-login', 'quorate-redis-login'];
  for (const name of secrets) {
    assert.equal(parse(readFileSync(join(folder, `manifests/${name}.secret.yaml`), 'utf8')).data, undefined);
    for (const each of deployments) assert.ok(JSON.stringify(each).includes(`"$(POD_NAMESPACE)/${name}"`));
  }
  for (const { rules } of permissions)
    assert.partialDeepStrictEqual(rules, [{ resourceNames: secrets, verbs: ['get', 'patch'] }]);
});

test("the bundle's operator applies the admission policies before anything else, within its rights", async (t) => {
  const { spec } = parse(readFileSync(join(await bundle(t), csvFile), 'utf8'));
  const { deployments, clusterPermissions } = spec.install.spec;
  const { serviceAccountName, containers } = deployments[0].spec.template.spec;
  const rules: { resources: string[]; resourceNames?: string[]; verbs: string[] }[] = clusterPermissions.find(
    (each: { serviceAccountName: string }) => each.serviceAccountName === serviceAccountName,
  ).rules;
  const requests: string[] = [];
  const api = await startScriptedApi(({ method, url, body }, response) => {
    const [resource = '', name = ''] = url.replace(/\?.*/, '').split('/').slice(-2);
    const verbs = rules
      .filter(({ resources, resourceNames }) => resources.includes(resource) && resourceNames?.includes(name))
      .flatMap((rule) => rule.verbs);
    // OLM may grant the rights after the pod has started.
    const isAllowed = requests.length > 0 && verbs.includes('create') && verbs.includes('patch');
    requests.push(`${isAllowed ? 200 : 403} ${method} ${resource} ${name}`);
    reply(response, isAllowed ? 200 : 403, isAllowed ? JSON.parse(body) : { kind: 'Status' });
  });
  t.after(() => api.stop());
  startService(t, [process.execPath, 'services/operator/main.ts'], {
    KUBECONFIG: api.kubeconfigPath,
    QUORATE_ADMISSION_POLICIES: containers[0].env.find(
      ({ name }: { name: string }) => name === 'QUORATE_ADMISSION_POLICIES',
    ).value,
    // The next thing that it asks for.
    QUORATE_NATS_LOGIN: 'quorate/login',
  });
  await until('it goes on', () => requests.includes('403 GET secrets login'), 60_000);
  const applied = requests.slice(1, requests.indexOf('403 GET secrets login'));
  assert.deepEqual(
    applied.toSorted(),
    ['validatingadmissionpolicies', 'validatingadmissionpolicybindings'].flatMap((resource) =>
      ['adoption-guard', 'deletion-protection', 'user-secrets'].map(
        (name) => `200 PATCH ${resource} quorate-${name}`,
      ),
    ),
  );
});

test('what OLM cannot install fails the release', () => {
  const claim = { apiVersion: 'v1', kind: 'PersistentVolumeClaim', metadata: { name: 'new' } };
  assert.throws(() => bundleFiles([claim], []), /cannot have the PersistentVolumeClaim new/);
});

test("the Operator Framework's validator finds no error", async (t) => {
  const [folder, tools] = [await bundle(t), freshFolder(t)];
  await buildGoPrograms({ verify: 'github.com/operator-framework/api/cmd/operator-verify@v0.47.1' }, tools);
  // It exits with 0 whatever it finds.
  function errors(): string[] {
    const { stderr, error } = spawnSync(join(tools, 'verify'), ['manifests', '--object_validate', folder]);
    assert.ifError(error);
    return String(stderr).match(/level=(error|fatal).*/g) ?? [];
  }
  assert.deepEqual(errors(), []);
  rmSync(join(folder, 'manifests/postgreses.quorate.io.customresourcedefinition.yaml'));
  assert.notDeepEqual(errors(), []);
});
