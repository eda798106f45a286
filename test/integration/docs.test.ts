import assert from 'node:assert/strict';
import { existsSync, globSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { describe, test } from 'node:test';
import { anchorOf } from '../../deploy/docs/markdown.ts';
import { engineOf, engines } from '../../libs/engines/index.ts';
import { engineNames } from '../../libs/engines/names.ts';
import { nameProblem } from '../../libs/members/names.ts';
import { definitionsOf } from '../../libs/reconciler/definitions.ts';
import { version } from '../../libs/service/version.ts';
import { helm, objectsIn, render, workloadsOf } from '../support/chart.ts';

/** Checks the docs against the chart. The end-to-end tests cover commands that need a cluster. */
const pages = globSync(['*.md', 'docs/**/*.md'])
  .sort()
  .map((path) => ({
    path,
    text: readFileSync(path, 'utf8'),
  }));

const blocks = (text: string, language: string): string[] =>
  [...text.matchAll(new RegExp(`^\`\`\`${language}\n([^]*?)^\`\`\`$`, 'gm'))].map(([, block = '']) => block);

const headingsOf = (text: string, level = '#+'): string[] =>
  [...text.matchAll(RegExp(`^${level} (.+)$`, 'gm'))].map(([, heading = '']) => heading);

/** The production manifests and all YAML, except that of the tutorial, whose engine does not exist until a reader writes it. */
const examples: object[] = pages
  .filter(({ path }) => path !== 'docs/development/write-an-engine.md')
  .flatMap(({ text }) => blocks(text, 'yaml'))
  .concat(engineNames.map((name) => readFileSync(`deploy/examples/production/${name}.yaml`, 'utf8')))
  .flatMap((block) => objectsIn(block));

interface Resource {
  apiVersion: string;
  kind: string;
  metadata: { name: string };
  spec?: object;
}

const isResource = (example: object): example is Resource => 'apiVersion' in example && 'kind' in example;

describe('documentation', () => {
  test('every helm command names what the chart has', async () => {
    const commands = pages
      .flatMap(({ text }) => blocks(text, 'sh').join('').split('\n'))
      .filter((line) => /^helm (install|upgrade) /.test(line));
    assert.ok(commands.length >= 4);
    for (const command of commands) {
      // Only rendered, since there is no cluster to install in.
      const ofCluster = ['--create-namespace', '--reset-then-reuse-values'];
      const local = command.replace(
        `oci://ghcr.io/OWNER/charts/quorate --version ${version}`,
        'deploy/helm/quorate',
      );
      const words = local.replaceAll("'", '').split(' ');
      const args = words.filter((word) => !ofCluster.includes(word));
      const objects = objectsIn(await helm(['template', ...args.slice(2)]));
      const containers = workloadsOf(objects).flatMap(({ spec }) => spec.template.spec.containers);
      assert.ok(
        containers.some(({ image }) => /(^|\/)quorate:/.test(image)),
        command,
      );
    }
  });

  test('every example resource is valid and has no unknown field', () => {
    // Applications and supporting objects use built-in Kubernetes kinds.
    const resources = examples
      .filter(isResource)
      .filter(({ apiVersion }) => !['v1', 'apps/v1'].includes(apiVersion));
    for (const { apiVersion, kind, metadata, spec = {} } of resources) {
      const definition = definitionsOf(engines).find(
        (each) => each.kind === kind && apiVersion.startsWith(`${each.group}/`),
      );
      assert.ok(definition, `${kind} is no kind of an engine`);
      const { group, version } = definition;
      assert.equal(apiVersion, `${group}/${version}`);
      assert.equal(nameProblem(metadata.name), undefined);
      // The schema drops unknown fields.
      assert.partialDeepStrictEqual(definition.spec.parse(spec), spec, JSON.stringify(spec));
    }
  });

  test('every example of chart values is valid', async () => {
    const values = examples.filter((example) => !isResource(example));
    assert.ok(values.length >= 3);
    const defaults = JSON.stringify(await render({}));
    for (const example of values) {
      const report = JSON.stringify(example);
      assert.notEqual(JSON.stringify(await render(example)), defaults, `changes nothing: ${report}`);
    }
  });

  test('every database has a page, and a row in the table of features', () => {
    const [readme = '', table = ''] = ['README.md', 'docs/reference/databases.md'].map((path) =>
      readFileSync(path, 'utf8'),
    );
    const rows = [...table.matchAll(/^\| \[[^\]]+\]\(\.\.\/engines\/([^)]+)\.md\)/gm)].map(
      ([, page]) => page,
    );
    assert.deepEqual(rows.toSorted(), engineNames.toSorted());
    for (const name of engineNames) {
      const kind = engineOf(name)?.resource.kind;
      const isOffered = name === engineNames[0] || RegExp(`\`(npm start -- )?${name}\``).test(readme);
      assert.ok(isOffered, `the README says how to try ${name}`);
      assert.match(readFileSync(`docs/engines/${name}.md`, 'utf8'), RegExp(`^kind: ${kind}$`, 'm'), name);
    }
  });

  test('every internal link resolves', () => {
    for (const { path, text } of pages) {
      for (const [, link = '', anchor] of text.matchAll(/\]\(([^)#\s]*)(?:#([^)]*))?\)/g)) {
        if (/^https?:/.test(link)) continue;
        const target = link === '' ? path : join(dirname(path), link);
        assert.ok(existsSync(target), `${path}: ${link}`);
        if (anchor === undefined) continue;
        const anchors = headingsOf(readFileSync(target, 'utf8')).map(anchorOf);
        assert.ok(anchors.includes(anchor), `${path}: ${link}#${anchor}`);
      }
    }
  });

  test('the README links to every page', () => {
    const readme = readFileSync('README.md', 'utf8');
    for (const { path } of pages.filter((page) => page.path.startsWith('docs/')))
      assert.ok(readme.includes(`](${path})`), path);
  });

  test('the pages of all engines have the same sections', () => {
    const [first, ...others] = engineNames.map((name) =>
      headingsOf(readFileSync(`docs/engines/${name}.md`, 'utf8'), '##'),
    );
    for (const sections of others) assert.deepEqual(sections, first);
  });
});
