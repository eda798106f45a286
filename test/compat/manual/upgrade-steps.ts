import type { Break } from './breaks.ts';

/** The list items and table rows under each heading "Upgrade steps" of the releases after `version`. */
export function upgradeSteps(changelog: string, version: string): string[] {
  const [later = '', earlier] = changelog.split(`\n## ${version}\n`);
  if (earlier === undefined) throw new Error(`the changelog has no section ${version}`);
  return later
    .split(/^(?=#{2,3} )/m)
    .filter((section) => section.startsWith('### Upgrade steps\n'))
    .flatMap((section) => section.split(/^(?=- |\| )/m));
}

/** The problems that no step names as code. A step may leave out `spec.` and `[]`. */
export function unnamed(breaks: Break[], steps: string[]): string[] {
  const plain = (name: string): string => name.replaceAll('[]', '').replace(/^spec\./, '');
  const named = steps.map((step) => {
    const spans = [...step.matchAll(/`([^`]+)`/g)].map(([, span = '']) => span);
    return new Set([...spans, ...spans.flatMap((span) => span.split(/[\s:=,"{}]+/))].map(plain));
  });
  return breaks
    .filter(({ names }) => !named.some((words) => names.every((name) => words.has(plain(name)))))
    .map(({ problem }) => problem);
}
