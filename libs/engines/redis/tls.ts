import type { World as AnyWorld, PodFact } from '../../members/index.ts';
import { certificateIn, type MemberTls, ownCertificate, turnTls } from '../../members/tls/certificates.ts';
import { isKnown, modeOf, modesOf, onlyTls, tlsIn } from '../../members/tls/modes.ts';
import type { Step } from '../../reconciler/contract.ts';
import { forTls } from './config.ts';
import type { RedisSaid } from './facts.ts';
import { portFor } from './ports.ts';
import type { RedisSpec } from './resource.ts';
import { tlsFolder } from './rules.ts';
import type { ReadCertificate, TurnTls } from './steps/tls.ts';
import { isLiving, type RedisSituation, type World } from './topology.ts';

/**
 * How members come to speak TLS while they serve, and cease to. A port of Redis is for TLS or for others, so they have two of them meanwhile.
 * Between themselves all speak one or the other. So there are two rounds of restarts, in which they get the port for TLS and lose the one
 * without, and between these all turn at once, while they run.
 */

/** From this mode on members come to each other with TLS, and clients are told to. */
const secure = 2;

export const isSecure = (tls: MemberTls | undefined): boolean => modeOf(tls) >= secure;

const turnOf = (world: AnyWorld<RedisSpec, RedisSaid>) =>
  turnTls(world, world.spec.tls !== undefined, onlyTls, modesOf(world));

/** Whether only those have this mode that are told of it while they run. */
const isTold = (mode: number, before: number): boolean => mode !== before && mode + before === 1 + secure;

/** The world, whose members are made to speak TLS as far as they may by now. */
export function withTls<Where extends AnyWorld<RedisSpec, RedisSaid>>(world: Where): Where {
  const { template } = world;
  const turn = turnOf(world);
  const mode = modeFor(world, turn.mode);
  const { issuesFor, fromMs } = turn;
  if (mode === 0) return { ...world, template: { ...template, issuesFor } };
  const { files } = turn;
  const tls = tlsIn(mode, { files, trusts: certificateIn(world, files)?.trusts ?? turn.trusts });
  const { config } = template;
  // They restart for another authority, and for what is open to clients.
  const settings = { ...template.settings, 'spec.tls': tls.members };
  return {
    ...world,
    template: {
      ...template,
      issuesFor,
      tls: { ...tls, fromMs },
      settings,
      ...(config && { config: { ...config, text: forTls(config.text) } }),
    },
  };
}

/** The next mode, or still the one before: no port closes before applications can know that they are to come to the other one. */
function modeFor(world: AnyWorld<RedisSpec, RedisSaid>, next: number): number {
  const present = modesOf(world);
  if (present.length === 0 || present.includes(next)) return next;
  const before = present.includes(next - 1) ? next - 1 : next + 1;
  const closesPort = next === onlyTls || next === 0;
  return isTold(next, before) || (closesPort && !isKnown(world)) ? before : next;
}

/** They are to turn, or some have been told to already, and others have not, or have started again with what was said before. */
function turnTo(
  world: World,
  mode: number,
): { message: string; steps: Step[]; requeueAfterMs: number } | undefined {
  const { pods, ring } = world;
  const isToTurn = ({ tls, deleting }: PodFact) => !deleting && isTold(mode, modeOf(tls));
  const turning = pods.filter(isToTurn);
  const servers = ring.nodes.filter(isLiving).flatMap(({ pod, said }) => {
    if (!pod.tls || pod.ip === null) return [];
    const isWanted = isToTurn(pod) ? mode >= secure : isSecure(pod.tls);
    return (said.isSecure === true) === isWanted ? [] : [{ ip: pod.ip, isSecure: isWanted }];
  });
  if (turning.length + servers.length === 0) return undefined;
  const args: TurnTls = {
    pods: turning.flatMap(({ name, uid, tls }) =>
      tls?.members ? [{ name, uid, tls: { ...tlsIn(mode, tls.members), fromMs: tls.fromMs } }] : [],
    ),
    servers,
  };
  const how = mode >= secure ? 'with TLS' : 'without TLS';
  const why = `all members come to each other ${how} from now on, at the same moment and without a restart`;
  return { message: why, steps: [{ step: 'turnTls', why, args }], requeueAfterMs: 500 };
}

/** Before anything is judged by whom members reach: it is gone on with, whatever else is the matter. */
export const turning: RedisSituation = {
  reason: 'TlsTurning',
  decide: (world) => turnTo(world, modeOf(world.template.tls)),
};

/**
 * Begun only when all is well: one that does not answer now would be left alone for as long. Who still comes with TLS when they turn back
 * is sent to ports without.
 */
export const turned: RedisSituation = {
  reason: turning.reason,
  decide(world) {
    const { mode } = turnOf(world);
    return mode < secure && !isKnown(world) ? undefined : turnTo(world, mode);
  },
};

/** Between the two rounds of restarts. */
export const announced: RedisSituation = {
  reason: turning.reason,
  decide(world) {
    const { mode } = turnOf(world);
    if (mode === modeOf(world.template.tls)) return undefined;
    const port = portFor(mode !== onlyTls);
    const message = `all well; port ${port} closes when applications have had time to read how they are to connect`;
    return { message, requeueAfterMs: 5000 };
  },
};

/**
 * Members that show another certificate than the Secret has are told to read their files again, until these have arrived in their pods.
 * What each shows is noted on its pod, by which one that ends soon is told of.
 */
export function readingSteps(world: World): Step[] {
  const files = ownCertificate(world.cluster.name);
  const certificate = certificateIn(world, files);
  if (!certificate) return [];
  return world.ring.nodes.filter(isLiving).flatMap(({ pod, said: { certificateFromMs: fromMs } }): Step[] => {
    const { name, uid, ip, tls, deleting } = pod;
    if (fromMs === undefined || ip === null || deleting || tls?.members?.trusts !== certificate.trusts)
      return [];
    const step = { subject: name, independent: true } as const;
    if (fromMs !== certificate.own.fromMs) {
      const args: ReadCertificate = { ip, path: `${tlsFolder}/${files.certificate}` };
      const why = `node ${name}: reads its certificate again, since secret ${files.secret} has another one`;
      return [{ ...step, step: 'readCertificate', why, args }];
    }
    if (fromMs === tls.fromMs) return [];
    const args: TurnTls = { pods: [{ name, uid, tls: { ...tls, fromMs } }], servers: [] };
    return [{ ...step, step: 'turnTls', why: `pod ${name}: its node shows the new certificate`, args }];
  });
}
