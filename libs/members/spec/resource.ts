import type { z } from 'zod';
import type { ResourceDefinition } from '../../kube/definition.ts';
import { memberColumns, memberStatus } from '../status/status.ts';

interface OwnKind<Spec extends z.ZodType> {
  /** In the singular and with a capital, e.g. `Mirror`. */
  kind: string;
  /** In lower case, e.g. `mirrors`. */
  plural: string;
  /** In one sentence, for `kubectl explain`. */
  description: string;
  spec: Spec;
  /** The field of the spec that says how many there are to be; `members`, if absent. */
  counted?: string;
}

/** A kind of the group quorate.io: its status, its columns in `kubectl get`, and `kubectl scale` are those of all. */
export function ownKind<Spec extends z.ZodType>(own: OwnKind<Spec>): ResourceDefinition & { spec: Spec } {
  const { kind, plural, description, spec, counted = 'members' } = own;
  const noun = `${counted[0]?.toUpperCase()}${counted.slice(1)}`;
  return {
    group: 'quorate.io',
    version: 'v1alpha1',
    kind,
    plural,
    singular: kind.toLowerCase(),
    shortNames: [],
    description,
    spec,
    status: memberStatus,
    printerColumns: memberColumns({
      name: noun,
      jsonPath: `.spec.${counted}`,
      description: `${noun} desired.`,
    }),
    ...(counted === 'members' && {
      scale: { specReplicasPath: '.spec.members', statusReplicasPath: '.status.readyMembers' },
    }),
  };
}
