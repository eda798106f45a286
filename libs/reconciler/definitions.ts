import type { Engine, ResourceDefinition } from './contract.ts';

export const definitionsOf = (engines: readonly Engine[]): ResourceDefinition[] =>
  engines.map(({ resource }) => resource);
