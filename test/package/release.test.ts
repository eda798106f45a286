import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { architecture } from '../../deploy/image/oci.ts';
import { version } from '../../libs/service/version.ts';
import { helm } from '../support/chart.ts';
import { freshFolder } from '../support/command.ts';

test('npm run release writes the package, the chart, the manifests, the image and its SBOM, all of one version', async (t) => {
  const cwd = join(freshFolder(t), 'release');
  execFileSync('npm', ['run', 'release', '--', cwd], { stdio: ['ignore', 'ignore', 'inherit'] });
  const name = `quorate-${version}`;
  const [image, sbom] = [`${name}-${architecture}.oci.tar`, `${name}-${architecture}.cdx.json`];
  const files = [
    'SHA256SUMS',
    image,
    sbom,
    `${name}-chart.tgz`,
    `${name}-manifests.tgz`,
    `${name}-olm.tgz`,
    `${name}.tgz`,
    `${name}.yaml`,
  ];
  assert.deepEqual(readdirSync(cwd).sort(), files.sort());
  const sh = (line: string) =>
    execFileSync('bash', ['-ec', line], { cwd, encoding: 'utf8', maxBuffer: 2 ** 26 });
  sh('sha256sum --check SHA256SUMS');
  for (const rendered of [await helm(['template', join(cwd, `${name}-chart.tgz`)]), sh(`cat ${name}.yaml`)])
    assert.ok(rendered.includes(`image: "quorate:${version}"`));

  assert.match(
    sh(`tar -xzOf ${name}-olm.tgz bundle/manifests/quorate.clusterserviceversion.yaml`),
    /name: quorate\.v/,
  );

  sh(`mkdir oci root && tar -xf ${image} -C oci`);
  const blob = ({ digest }: { digest: string }) => `oci/blobs/${digest.replace(':', '/')}`;
  const { config, layers } = JSON.parse(sh(`cat ${blob(JSON.parse(sh('cat oci/index.json')).manifests[0])}`));
  const [unpacked] = sh(`zcat ${blob(layers[0])} | sha256sum`).split(' ');
  assert.deepEqual(JSON.parse(sh(`cat ${blob(config)}`)).rootfs.diff_ids, [`sha256:${unpacked}`]);
  assert.equal(
    sh(
      `tar -xf ${blob(layers[0])} -C root && root/usr/local/bin/node root/app/services/cli/main.ts --version`,
    ),
    `${version}\n`,
  );

  const listed = JSON.parse(readFileSync(join(cwd, sbom), 'utf8')).components.map(
    (each: { name: string }) => each.name,
  );
  for (const each of ['node', 'libc6', 'bullmq', '@kubernetes/client-node'])
    assert.ok(listed.includes(each), each);
  assert.ok(!listed.includes('typescript'));
});
