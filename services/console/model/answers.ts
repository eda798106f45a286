import type { Foreseen } from '../../../libs/inspect/forecast/forecast.ts';
import type { Schema } from '../../../libs/kube/schema.ts';
import type { RecordingEntry } from '../../../libs/reconciler/recording.ts';
import type { Picture } from './picture.ts';

/** What the server answers the page. */

/** A cluster among those of all kubes. */
export interface Address {
  kube: string;
  key: string;
}

export const nameOf = ({ kube, key }: Address): string => `${kube}/${key}`;

/** A backup that has a resource of its own. */
export interface KeptBackup {
  name: string;
  state: string;
  size: string;
  time: string;
}

export interface Cluster extends Address {
  picture: Picture;
  /** The newest first. */
  backups: KeptBackup[];
}

/** A line of `/api/clusters`. The first has all that the user may see. */
export interface ClustersLine {
  changed: Cluster[];
  /** By `nameOf`. */
  gone: string[];
  /** Why what is shown may be old, or not all. */
  troubles: string[];
}

/** A line of `/api/records`. `isWhole` comes after all that was stored, and from then on as a sign of life. */
export type RecordsLine = RecordingEntry | { isWhole: true };

/** `/api/resource` */
export interface Editable {
  /** YAML, with a token in place of each secret. */
  text: string;
  /** Of its spec, as in its CustomResourceDefinition. */
  schema: Schema;
  /** Why the user cannot apply an edit; absent where they can. */
  readOnly?: string;
}

/** `/api/plan` */
export interface Planned {
  foreseen: Foreseen;
  /** Names this very plan: `/api/apply` does nothing where it is another one by then. */
  digest: string;
}

/** The answer with any status but 200. */
export interface Refusal {
  code: string;
  message: string;
  help: string;
}
