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
