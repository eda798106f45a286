import type { Finding } from './finding.ts';
import type { Seen } from './objects.ts';

/** Check 6: the user's sidecar runs only in the clusters that were given it, never in a drill or a scratch cluster. */
export const judgeCopies = (pods: Seen[], sidecar: string, given: string[]): Finding[] =>
  pods
    .filter(({ metadata }) => !given.includes(metadata.labels?.['quorate.io/cluster'] ?? ''))
    .filter(({ spec }) => Object(spec).containers.some(({ name }: { name: string }) => name === sidecar))
    .map(({ metadata }) => ({ rule: 'copy-acts', evidence: `${metadata.name} runs its source's sidecar` }));
