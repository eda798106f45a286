import assert from 'node:assert/strict';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { after, test } from 'node:test';
import { architecture, writeOciArchive } from '../../deploy/image/oci.ts';
import { assetName } from '../../deploy/release/assets.ts';
import { version } from '../../libs/service/version.ts';
import { installFromDebian } from '../support/install.ts';
import { backsUpAndRestores, commandsOf, kubectl } from './installation.ts';
import { execute, variableOf } from './nodes.ts';
import { inNamespace, readPullSecret } from './registry.ts';

/**
 * `four-nodes.sh --publish`: the scripts of .github/workflows/release.yml, against the nodes' registry. The nodes know it as
 * registry.example, and this machine by its address. An empty image stands in for that of the other architecture.
 */

const [address, login] = [await variableOf('REGISTRY'), await variableOf('REGISTRY_LOGIN')];
const repository = 'registry.example/owner/quorate';
const image = `${repository}:${version}`;
const work = mkdtempSync('/var/tmp/quorate-publish-');
after(() => rmSync(work, { recursive: true }));
const folder = join(work, 'out');
const sh = (line: string) => execute('bash', '-eo', 'pipefail', '-c', line);
const push = (to = repository) =>
  sh(`npm run --silent release:push -- --plain-http ${address} ${folder} ${to}`);
const timeout = 600_000;

// As after "docker login".
writeFileSync(join(work, 'config.json'), JSON.stringify({ auths: { [address]: { auth: btoa(login) } } }));
process.env['DOCKER_CONFIG'] = work;
await installFromDebian('skopeo', 'skopeo');

test('a tag of another version is refused', async () => {
  const notes = (tag: string) =>
    sh(`node deploy/release/notes.ts ${tag} ${repository} https://git.example/owner/quorate`);
  await assert.rejects(notes('v0.0.1'), RegExp(`the tag must be v${version}`));
  assert.match(
    await notes(`v${version}`),
    /helm install quorate oci:\/\/registry.example\/owner\/charts\/quorate/,
  );
});

test('the image is pushed for both architectures, or not at all', { timeout }, async () => {
  await sh(`npm run release -- --only packages ${folder} ${repository}`);
  await sh(
    `node deploy/release/main.ts --only image --source https://git.example/owner/quorate ${work}/image ${repository}`,
  );
  await sh(`mv ${work}/image/* ${folder}`);
  const other = architecture === 'amd64' ? 'arm64' : 'amd64';
  await assert.rejects(push(), RegExp(`${other}.oci.tar is missing`));
  const root = join(work, 'empty');
  mkdirSync(root);
  const standIn = { reference: image, root, config: {}, architecture: other };
  await writeOciArchive(join(folder, assetName(`-${other}.oci.tar`)), standIn, 'gzip');
  await assert.rejects(push('registry.example/stranger/quorate'), /does not pull from/);

  const digest = await push();
  const inspect = `skopeo inspect --tls-verify=false docker://${address}/owner/quorate`;
  assert.equal(`sha256:${await sh(`${inspect}:${version} --raw | sha256sum`)}`, `${digest}  -`);
  const { manifests } = JSON.parse(await sh(`${inspect}@${digest} --raw`));
  assert.deepEqual(
    manifests.map(({ platform }: { platform: { architecture: string } }) => platform.architecture),
    ['amd64', 'arm64'],
  );
  const { Labels } = JSON.parse(await sh(`${inspect}:${version}`));
  assert.equal(Labels['org.opencontainers.image.source'], 'https://git.example/owner/quorate');
});

test('every file has its checksum, and names only the published image', async () => {
  const checked = await sh(`cd ${folder} && sha256sum --check SHA256SUMS | cut -d: -f1`);
  assert.equal(checked, await sh(`cd ${folder} && LC_ALL=C ls quorate-*`));
  for (const ending of ['.tgz', '-manifests.tgz', '-olm.tgz', '.yaml']) {
    const file = join(folder, assetName(ending));
    const text = ending === '.yaml' ? `cat ${file}` : `tar -xzOf ${file} --wildcards '*manifests/*.yaml'`;
    assert.equal(await sh(`${text} | grep -oE '[^ "]*quorate:${version}' | sort -u`), image, ending);
  }
});

test('the CLI installs from its file', { timeout }, async () => {
  await sh(`npm install --global --prefix ${work}/cli --loglevel=error ${join(folder, assetName('.tgz'))}`);
  assert.equal(await sh(`${work}/cli/bin/quorate --version`), version);
  const values = readFileSync(`${work}/cli/lib/node_modules/quorate/deploy/helm/quorate/values.yaml`, 'utf8');
  assert.ok(values.includes(`repository: ${repository}\n`));
});

test('the chart installs from the registry, and its image takes a backup and restores it', {
  timeout,
}, async () => {
  const secret = await readPullSecret();
  await kubectl.run('create', 'namespace', 'quorate');
  for (const namespace of ['quorate', 'default']) await kubectl.feed('apply', inNamespace(secret, namespace));
  const install = commandsOf('Install a release').trim().replace('ghcr.io/OWNER', `${address}/owner`);
  await sh(`${install} --plain-http --set 'image.pullSecrets[0].name=${secret.metadata.name}' --wait`);
  await backsUpAndRestores('published');
  const images = await kubectl.run('get', 'pods', '-n', 'quorate', '-o', 'jsonpath={..containers[*].image}');
  assert.deepEqual([...new Set(images.split(' ').filter((each) => each.includes('quorate')))], [image]);
  const pulls = await kubectl.run('get', 'events', '-n', 'default', '--field-selector=reason=Pulled');
  assert.ok(pulls.includes(`"${image}"`) && !pulls.includes(`"quorate:${version}"`), pulls);
});
