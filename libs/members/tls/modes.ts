import { durationMs } from '../spec/duration.ts';
import type { World } from '../world.ts';
import { type MemberTls, type TlsTurn, turnTls } from './certificates.ts';

/**
 * How members that speak TLS to each other as well come to that while they serve, and cease to. They have four modes of it: without TLS;
 * they hear those that come with it, too; they come to the others with it themselves, and clients are told to; they hear nothing else.
 */

export const onlyTls = 3;

export const modeOf = ({ members, clients }: MemberTls = {}): number =>
  !members ? 0 : members.isOnly ? onlyTls : clients ? 2 : 1;

export const modesOf = ({ pods }: Pick<World, 'pods'>): number[] => pods.map(({ tls }) => modeOf(tls));

/** How members speak TLS in such a mode but the first. */
export const tlsIn = (mode: number, { files, trusts }: Pick<TlsTurn, 'files' | 'trusts'>): MemberTls => ({
  members: { files, isOnly: mode === onlyTls, trusts },
  ...(mode > 1 && { clients: { files, own: files, isChecked: false, trusts } }),
});

/** The world, whose members are made to speak TLS as far as they may by now. `present`: the modes that are in use. */
export function withTlsMode<Where extends World>(world: Where, present: number[] = modesOf(world)): Where {
  const { spec, template } = world;
  const isAsked = spec.tls !== undefined;
  const turn = turnTls(world, isAsked, onlyTls, present);
  const mode = modeInTime(world, turn.mode);
  const { issuesFor } = turn;
  if (mode === 0) return { ...world, template: { ...template, issuesFor } };
  // On their way back they restart for no other certificate. While none of them is there, nobody looks at the one that they have.
  const { files, trusts, fromMs } = isAsked ? turn : { ...turn, trusts: '', fromMs: undefined };
  const tls = tlsIn(mode, { files, trusts });
  const settings = { ...template.settings, 'spec.tls': tls };
  return { ...world, template: { ...template, issuesFor, tls: { ...tls, fromMs }, settings } };
}

/** The kubelet may take this long to update the files of a mounted Secret, in milliseconds. */
const defaultGraceMs = 2 * 60_000;

/** Whether applications have had time to read how they are to connect by now. Until then members take them as before, too. */
export function isKnown({ facts: { binding }, spec, pods, nowMs }: World): boolean {
  if (!binding?.ok) return false;
  const { state, hasTls = false, changedAtMs = 0, portChangedAtMs = 0 } = binding.value ?? {};
  const graceMs = durationMs(String(spec.tls?.clientGracePeriod)) ?? defaultGraceMs;
  if (nowMs - changedAtMs < graceMs) return false;
  if (pods.length > 0)
    return nowMs - portChangedAtMs >= graceMs && state !== 'outdated' && state !== 'missing';
  // It is not mended while all members are away, so what it says counts. To wait for nothing would let in clients without TLS.
  return state === 'missing' || state === 'foreign' || hasTls === (spec.tls !== undefined);
}

/**
 * The next mode, or still the one before: in the first and in the last there are clients that members do not take, so applications have
 * to know before how they are to connect. Whoever returns when nobody is there waits for that, too.
 */
export function modeInTime(world: World, next: number): number {
  const { notes, facts } = world;
  const present = modesOf(world);
  const isChoosy = next === 0 || next === onlyTls;
  if (!isChoosy || !notes?.formed || present.includes(next) || isKnown(world)) return next;
  if (next === onlyTls) return onlyTls - 1;
  // Most clusters never spoke TLS. Of one whose members are away, the Secret for applications tells.
  const { hasTls, changedAtMs } = (facts.binding?.ok && facts.binding.value) || {};
  return present.length > 0 || hasTls || changedAtMs !== undefined ? 1 : 0;
}
