import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';

interface Component {
  type: 'library' | 'application';
  name: string;
  version: string;
  purl: string;
  licenses?: { expression: string }[];
}

/** A CycloneDX list of what the image's file system holds: Node, Debian's libraries and the npm packages. */
export function sbomOf(root: string, version: string): object {
  const node: Component = {
    type: 'application',
    name: 'node',
    version: process.versions.node,
    purl: `pkg:generic/node@${process.versions.node}`,
  };
  const byPurl = new Map(
    [node, ...debianPackages(root), ...npmPackages(root)].map((each) => [each.purl, each]),
  );
  return {
    bomFormat: 'CycloneDX',
    specVersion: '1.5',
    version: 1,
    metadata: { component: { type: 'container', name: 'quorate', version } },
    components: [...byPurl.values()].sort((a, b) => (a.purl < b.purl ? -1 : 1)),
  };
}

function debianPackages(root: string): Component[] {
  return globSync(join(root, 'var/lib/dpkg/status.d/*')).map((file) => {
    const status = readFileSync(file, 'utf8');
    const [name = '', version = ''] = ['Package', 'Version'].map(
      (field) => RegExp(`^${field}: (.*)$`, 'm').exec(status)?.[1],
    );
    return { type: 'library', name, version, purl: `pkg:deb/debian/${name}@${encodeURIComponent(version)}` };
  });
}

function npmPackages(root: string): Component[] {
  return globSync(join(root, 'app/**/node_modules/{*,@*/*}/package.json')).map((file) => {
    const { name, version, license } = JSON.parse(readFileSync(file, 'utf8')) as {
      name: string;
      version: string;
      license?: unknown;
    };
    const purl = `pkg:npm/${name.replace('@', '%40')}@${version}`;
    return {
      type: 'library',
      name,
      version,
      purl,
      ...(typeof license === 'string' && { licenses: [{ expression: license }] }),
    };
  });
}
