import { recordNotes } from '../../../members/index.ts';
import { peerUrl } from '../names.ts';
import type { Notes } from '../state.ts';
import { updateMember } from '../steps/plan.ts';
import { isTlsUrl, listedWithTls } from '../tls.ts';
import type { QuorateWorld, Situation } from '../world.ts';

/**
 * All members speak to each other in either way, so each can be listed under the other of its addresses. What they may be listed
 * with is recorded before the first one is, and forgotten after the last one is not. It is also recorded when all are listed with
 * TLS: then members that are lost together return as they were.
 */
export const addressesChanging: Situation<QuorateWorld> = {
  reason: 'AddressesChanging',
  decide(world) {
    const { notes, membership, spec, cluster } = world;
    const files = listedWithTls(world);
    if (!notes || files === undefined) return undefined;
    const isTls = files !== false;
    const how = isTls ? 'with TLS' : 'without TLS';
    const { tls, onlyTls, ...rest } = notes;
    const recorded = (changed: Notes, why: string) => ({
      message: why,
      steps: [recordNotes(world, changed, why)],
      requeueAfterMs: 100,
    });
    if (isTls ? !tls : onlyTls) {
      const why = `members speak ${how} to each other from now on: recorded before the first address changes`;
      return recorded({ ...rest, tls: files || tls }, why);
    }
    const member = membership.members.find(
      ({ peerUrl: url, number }) => number !== undefined && isTlsUrl(url) !== isTls,
    );
    if (member) {
      const url = peerUrl(cluster, spec, member.number ?? 0, isTls);
      const why = `member ${member.name}: the others reach it ${how} from now on, and nobody restarts for it`;
      return { message: why, steps: [updateMember(membership, member, url, why)], requeueAfterMs: 100 };
    }
    if (isTls && onlyTls) return undefined;
    return recorded(isTls ? { ...notes, onlyTls: true } : rest, `all members speak ${how} to each other`);
  },
};
