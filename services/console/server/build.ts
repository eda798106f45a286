import { createHash } from 'node:crypto';
import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { build, type Plugin } from 'esbuild';
import { version } from '../../../libs/service/version.ts';

const folder = join(import.meta.dirname, '../page');
const repository = join(import.meta.dirname, '../../..');

/** A browser has no files. This replaces libs/members/scripts/read.ts with the text of the scripts, so that replay gives the same pods. */
const embedScripts = (paths: string[]): Plugin => ({
  name: 'scripts',
  setup({ onLoad }) {
    const texts = Object.fromEntries(
      paths.map((path) => [path, readFileSync(join(repository, path), 'utf8')]),
    );
    onLoad({ filter: /libs\/members\/scripts\/read\.ts$/ }, () => ({
      contents: `const texts = ${JSON.stringify(texts)}; export const readScript = (path) => texts[path];`,
    }));
  },
});

/**
 * Bundles the page into one HTML file. Its Content Security Policy allows no other script and no other server.
 * `sources` are its input files.
 */
export async function buildPage(): Promise<{ html: string; sources: string[] }> {
  const node = join(folder, 'node.ts');
  const scripts = globSync('libs/{members/scripts,engines/*/pod}/*.{sh,py}', { cwd: repository }).sort();
  const { outputFiles, metafile } = await build({
    absWorkingDir: folder,
    metafile: true,
    // Gives the same output in Docker, which has no tsconfig.json.
    tsconfigRaw: {},
    entryPoints: [join(folder, 'main.tsx')],
    bundle: true,
    minify: true,
    write: false,
    outdir: 'page',
    format: 'esm',
    jsx: 'automatic',
    target: 'es2022',
    legalComments: 'eof',
    logLevel: 'error',
    alias: { 'node:crypto': node, 'node:util': node, 'node:zlib': node },
    plugins: [embedScripts(scripts)],
    define: { 'process.env.NODE_ENV': '"production"', QUORATE_VERSION: JSON.stringify(version) },
  });
  const textOf = (ending: string) => outputFiles.find(({ path }) => path.endsWith(ending))?.text ?? '';
  // esbuild escapes the end of a script. The beginning of a comment would hide that end, too.
  const script = textOf('.js').replaceAll('<!--', '\\x3C!--');
  const policy = [
    "default-src 'none'",
    `script-src 'sha256-${createHash('sha256').update(script).digest('base64')}'`,
    "style-src 'unsafe-inline'",
    'img-src data:',
    "connect-src 'self'",
    "base-uri 'none'",
    "form-action 'none'",
  ];
  const html = `<!doctype html>
<html lang="en"><head><meta charset="utf-8">
<meta http-equiv="Content-Security-Policy" content="${policy.join('; ')}">
<meta name="viewport" content="width=device-width, initial-scale=1">
<title>Quorate</title><link rel="icon" href="data:image/svg+xml,${encodeURIComponent(icon)}">
</head><body><style>${textOf('.css')}</style><div id="root"></div><script type="module">${script}</script></body></html>
`;
  const inputs = Object.keys(metafile.inputs).map((path) => join(folder, path));
  const files = ['package.json', ...scripts].map((path) => join(repository, path));
  return { html, sources: [import.meta.filename, ...files, ...inputs] };
}

const icon = `<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 24 24" fill="#4c6ef5"><circle cx="12" cy="6" r="5"/><circle cx="5" cy="18" r="5"/><circle cx="19" cy="18" r="5"/></svg>`;
