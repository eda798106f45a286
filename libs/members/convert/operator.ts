import type { ResourceType } from '../../kube/object.ts';
import type { Effects, Fields, Json } from './fields.ts';

/** What `quorate convert` knows about one other operator. */
export interface Operator {
  title: string;
  /** The name of Quorate's engine. */
  engine: string;
  /** The kind of a cluster. A live cluster is asked for each version in turn. */
  cluster: Kind;
  /** The kinds that add to a cluster, such as its schedules and users. */
  parts: (Kind & { belongsTo(part: Fields, cluster: Fields): boolean })[];
  effects: Effects;
  /** The spec may have `undefined` values, and values that Quorate refuses. */
  translate(input: Input): Json;
}

export type Kind = Pick<ResourceType, 'group' | 'kind' | 'plural'> & { versions: string[] };

export interface Input {
  cluster: Fields;
  partsOf(kind: string): Fields[];
  name: string;
  namespace: string;
  /** The name of Quorate's cluster. */
  newName: string;
  /** The old cluster runs, so the Secrets that its operator has generated exist. */
  isLive: boolean;
  /** The user's choice of the new cluster's version. */
  version: string | undefined;
  /** Notes something that the user must do, or that is translated but differs. */
  note(text: string): void;
  /** Ends the conversion, because any manifest would admit clients that the old cluster refused. */
  refuse(why: string): never;
}

/** The effects that all operators share. */
export const noEffect = 'Clients notice nothing';

export const commonEffects: Effects = [
  [/^metadata\.(labels|annotations)$/, `${noEffect}. Copy those that your own tools read`],
];
