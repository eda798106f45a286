import {
  type ApplyConfig,
  addingMembers,
  configReloaded,
  counted,
  createMember,
  ensureServices,
  ensureUnformed,
  hasExited,
  memberName,
  notBootstrappedWith,
  recordState,
  returningWith,
  type Situation,
  type Step,
  seedNumbers,
} from '../../../sdk/internal/plan.ts';
import { isStandby } from '../source/mode.ts';
import { leaderAt } from '../steps/plan.ts';
import { isRunningPrimary, type World } from '../topology.ts';

/**
 * Bootstrap, pod recreation, config reloads and scale-out. The first member runs initdb, or clones `spec.source` in a standby. Every
 * other member clones the primary.
 *
 * A pod's start mode says how it fills an empty volume: `first` runs initdb, `standby` clones the source, and `later` clones the
 * primary.
 */

/** Only one member starts with an empty database. The others clone it. */
export const notBootstrapped = notBootstrappedWith<World>(() => 1);

/** Reloads a changed config. The same reload changes the TLS mode of the members that have a certificate mounted. */
export const settingsReloaded: Situation<World> = {
  reason: configReloaded.reason,
  decide(world) {
    const { pods, facts, template } = world;
    // A member that does not answer gets the config later. One whose container has exited reads it at its next start.
    const reloadable = pods.filter((pod) => hasExited(pod) || facts.members[pod.name]?.ok);
    const decided = configReloaded.decide({ ...world, pods: reloadable });
    const { tls } = template;
    const hasCertificate = ({ subject }: Step) => pods.some((pod) => pod.name === subject && pod.tls);
    if (!decided?.steps || !tls) return decided;
    const steps = decided.steps.map((step) =>
      hasCertificate(step) ? { ...step, args: { ...(step.args as ApplyConfig), tls } } : step,
    );
    return { ...decided, steps };
  },
};

/** Starts the first member and waits for it. Then records it as the primary on timeline 1, and the cluster as formed. */
export const bootstrapping: Situation<World> = {
  reason: 'Forming',
  decide(world) {
    const { notes, servers, cluster } = world;
    if (!notes || notes.formed) return undefined;
    const [number = notes.lastNumber] = seedNumbers(notes);
    const name = memberName(cluster.name, number);
    const first = servers.find((server) => server.number === number);
    if (!first?.pod) {
      const why = 'it bootstraps the cluster';
      const { binding } = world.facts;
      // An earlier pod may have left a binding Secret without the CA that this pod needs.
      const isBindingOutdated = binding?.ok && binding.value?.state === 'outdated';
      const steps = [
        ...(isBindingOutdated ? ensureUnformed(world) : []),
        ...createMember(world, number, isStandby(world) ? 'standby' : 'first', why),
      ];
      return { message: `starting ${name}: ${why}`, steps };
    }
    if (!isRunningPrimary(first))
      return {
        message: `waiting for ${name} to ${isStandby(world) ? 'clone the source' : 'accept writes'}`,
        about: [name],
        // The member may need corrected settings to start.
        steps: [...ensureUnformed(world), ...(settingsReloaded.decide(world)?.steps ?? [])],
        requeueAfterMs: 500,
      };
    const why = `${name} ${isStandby(world) ? 'has cloned the source' : 'runs as the primary'}: opening the cluster to clients`;
    const formed = { ...notes, formed: true, leader: leaderAt(first, 1) };
    return {
      message: why,
      steps: [recordState(world, formed, why), ...ensureServices(world, true)],
      requeueAfterMs: 100,
    };
  },
};

/** A member that still has its PVC restarts in its previous role. */
export const returning = returningWith<World>(() => 'later');

/** Adds all missing members at once, because each replica clones the primary independently. */
export const scalingOut: Situation<World> = {
  reason: 'Growing',
  decide(world) {
    const { servers, template } = world;
    const missing = template.members - servers.length;
    if (missing <= 0 || !isRunningPrimary(world.primary)) return undefined;
    const why = `${counted(servers.length, 'member')}, ${template.members} wanted`;
    return addingMembers(world, missing, 'later', why);
  },
};
