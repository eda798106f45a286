import { z } from 'zod';
import type { ResourceDefinition } from '../../kube/definition.ts';
import type { Protection } from '../../reconciler/protection.ts';
import { withSharedFields } from './cluster-fields.ts';
import { protections, withWaivers } from './protections.ts';
import { memberColumns, memberScale, memberStatus } from './status.ts';

interface OwnKind<Spec extends z.ZodType> {
  /** In the singular and with a capital, e.g. `Mirror`. */
  kind: string;
  /** In lower case, e.g. `mirrors`. */
  plural: string;
  /** In one sentence, for `kubectl explain`. */
  description: string;
  spec: Spec;
  /** The spec field with the member count. Defaults to `members`. */
  counted?: string;
  /** What a new cluster gets, unless its spec waives it. See `clusterSpec`. */
  protections?: readonly Protection[];
}

type ClusterSpec<Spec> = Pick<ResourceDefinition, 'filledByQuorate'> & {
  spec: Spec;
  protections: Protection[];
};

/** The spec of a kind of cluster, with the shared fields and protections. An `own` protection replaces the shared one of its name. */
export function clusterSpec<Spec extends z.ZodType>(
  spec: Spec,
  own: readonly Protection[] = [],
): ClusterSpec<Spec> {
  const shape: z.ZodRawShape = spec instanceof z.ZodObject ? spec.shape : {};
  const shared = [
    protections.closedPorts,
    protections.namedScrapers,
    ...('backup' in shape ? [protections.encryptedBackups] : []),
    ...('source' in shape ? [protections.verifiedSource] : []),
  ];
  const all = [...own, ...shared.filter(({ name }) => !own.some((each) => each.name === name))];
  return { spec: withWaivers(withSharedFields(spec), all), protections: all, filledByQuorate: ['version'] };
}

/** A kind in the group quorate.io, with the shared status, printer columns and scale subresource. */
export function ownKind<Spec extends z.ZodType>(own: OwnKind<Spec>): ResourceDefinition & ClusterSpec<Spec> {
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
    ...clusterSpec(spec, own.protections),
    status: memberStatus,
    printerColumns: memberColumns({
      name: noun,
      jsonPath: `.spec.${counted}`,
      description: `${noun} desired.`,
    }),
    ...(counted === 'members' && { scale: memberScale }),
  };
}
