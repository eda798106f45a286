import { digest } from '../../../reconciler/digest.ts';
import type { Work } from './facts.ts';
import type { Run } from './state.ts';

/** The names of a partial restore's objects. Pure. */

type Own = { name: string; uid: string };

export const scratchName = ({ uid }: Own): string => `scratch-${digest(uid).slice(0, 8)}`;

export const podName = ({ name }: Own, { task, attempt }: Run): string => `${name}-${task}-${attempt}`;

/** A tenant chooses no part of a name in the cluster's namespace. */
export const delegateName = ({ uid }: Own): string => `tenant-${digest(uid)}`;

/** A tenant has as many names as it may have scratch clusters. The API server gives each to one Restore at a time. */
export const recoveryNames = (own: Own, cluster: string, requester: Work['requester']): string[] =>
  requester
    ? Array.from(
        { length: requester.allowance?.maxRestores ?? 0 },
        (_, index) => `scratch-${digest([cluster, requester.namespace])}-${index + 1}`,
      )
    : [scratchName(own)];
