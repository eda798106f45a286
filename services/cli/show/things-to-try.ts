import { dirname } from 'node:path';
import type { Example } from '../../../libs/reconciler/example.ts';

/** Where kubectl was found, and whether the user's own shell would find that one too. */
export interface KubectlPlace {
  path: string;
  onPath: boolean;
}

/** What to type in another terminal to reach the API with kubectl. Pure. */
export function howToReach(kubeconfigPath: string, kubectl: KubectlPlace): string[] {
  return [
    'In another terminal:',
    '',
    ...(kubectl.onPath ? [] : [`  export PATH=${quoted(dirname(kubectl.path))}:"$PATH"`]),
    `  export KUBECONFIG=${quoted(kubeconfigPath)}`,
  ];
}

/** What the engine suggests to try with its example. */
export function thingsToTry({ tries }: Example): string[] {
  const numbered = tries.flatMap(([what, ...lines], index) => [
    `  ${index + 1}. ${what}`,
    ...lines.map((line) => `       ${line}`),
  ]);
  return ['Things to try:', '', ...numbered, ''];
}

/** As a POSIX shell reads it back; bare where nothing in it is special. */
export function quoted(text: string): string {
  return /^[\w@%+=:,./-]+$/.test(text) ? text : `'${text.replaceAll("'", `'\\''`)}'`;
}
