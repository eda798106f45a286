import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { objectsIn } from '../../support/chart.ts';
import { type Entry, referenceOf } from './reference.ts';

/** What the manual of a release shows to its users. */
export interface Manual {
  version: string;
  /** Resources, and examples of chart values. */
  manifests: { file: string; object: object }[];
  /** The arguments of each `quorate` command. */
  commands: { file: string; args: string[] }[];
  reference: Entry[];
}

/** The pages for contributors show engines and kinds that exist only once a reader has written them. */
const isForUsers = (file: string): boolean => !file.startsWith('docs/development/');

/** Reads the manual and the examples of the checkout in `root`. */
export function readManual(root: string): Manual {
  const read = (...patterns: string[]) =>
    globSync(patterns, { cwd: root })
      .filter(isForUsers)
      .sort()
      .map((file) => ({ file, text: readFileSync(join(root, file), 'utf8') }));
  const pages = read('README.md', 'docs/**/*.md');
  const blocks = (languages: string) =>
    pages.flatMap(({ file, text }) =>
      [...text.matchAll(RegExp(`^ *\`\`\`(?:${languages})\n(.*?)^ *\`\`\`$`, 'gms'))].map(
        ([, block = '']) => ({
          file,
          text: block,
        }),
      ),
    );
  const manifests = [...blocks('yaml'), ...read('deploy/examples/{.,apps,production}/*.yaml')];
  return {
    version: JSON.parse(readFileSync(join(root, 'package.json'), 'utf8')).version,
    manifests: manifests.flatMap(({ file, text }) => objectsIn(text).map((object) => ({ file, object }))),
    commands: blocks('sh|console').flatMap(({ file, text }) =>
      commandsIn(text).map((args) => ({ file, args })),
    ),
    reference: referenceOf(root),
  };
}

/** The arguments of each `quorate` command in a script, up to a pipe, a redirection or a comment. */
export function commandsIn(script: string): string[][] {
  const command = /(?:^ *(?:\$ )?|[|&] )(?:npx |kubectl )?quorate ((?:"[^"]*"|'[^']*'|[^"'|&;<>#\n])*)/gm;
  return [...script.replaceAll('\\\n', ' ').matchAll(command)].map(([, line = '']) =>
    (line.match(/(?:"[^"]*"|'[^']*'|[^\s"'])+/g) ?? []).map((word) =>
      word.replaceAll(/"([^"]*)"|'([^']*)'/g, '$1$2'),
    ),
  );
}
