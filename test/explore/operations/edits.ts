import { commandsIn } from '../checks/advice.ts';
import { conditionOf, type Fields, isCurrent } from '../checks/objects.ts';
import { merged } from '../engines.ts';
import type { Run } from '../run/run.ts';
import type { Step } from '../step.ts';
import type { Operation } from './operation.ts';

/** By docs/operations/daily-operations.md, these do not wait for a window, or they open one. */
const neverWaiting = [
  'members',
  'size',
  'replicas',
  'password',
  'rootPasswordSecret',
  'users',
  'stopped',
  'maintenance',
];

/** Tells the checks what the manual allows after this edit, or after its revert. */
function allowFor({ round, cluster }: Run, spec: Fields): void {
  if (neverWaiting.some((field) => field in spec)) round.undisturbed = undefined;
  if (spec['paused'] || spec['stopped']) round.mayStopWrites = true;
  // The members of an App share no data.
  if (cluster.engine.name === 'app' && 'members' in spec) round.mayLoseSince(Date.now());
}

async function edit(run: Run, { spec = {}, bad }: Step): Promise<void> {
  allowFor(run, spec);
  // The only member tries a pod spec for up to five minutes before it falls back.
  if (bad && 'pod' in spec && run.size === 1) run.round.mayStopWrites = true;
  await run.attempt(run.spec.add(spec, bad === true));
}

export const edits: Record<string, Operation> = {
  edit: { requires: 'spec', run: edit },
  /** The same edit by `quorate apply`. If that refuses, the user insists. */
  apply: {
    requires: 'spec',
    async run(run, step) {
      allowFor(run, step.spec ?? {});
      const manifest = run.cluster.manifest(merged(run.spec.current(), step.spec));
      await run.command('quorate apply --yes --allow-blocked --file -', { input: manifest, limitMs: 20_000 });
      await edit(run, step);
    },
  },
  /** Takes back the last edit. */
  revert: {
    async run(run) {
      const last = run.spec.edits.at(-1);
      allowFor(run, last?.patch ?? {});
      await run.attempt(run.spec.revert((each) => each === last));
    },
  },
  /** It is never reverted, so the cluster is compared with what it is after this round. */
  upgrade: {
    requires: 'spec',
    async run(run, { spec = {} }) {
      const { engine, namespace } = run.cluster;
      const tag = String(Object.values(spec)[0]).split(':').at(-1);
      await run.command(`quorate upgrade ${engine.name} --to ${tag} --allow-major --yes -n ${namespace}`);
      await run.sleep(3000);
      await run.attempt(run.spec.keep(spec));
      run.fresh = undefined;
    },
  },
  'close-window': {
    async run(run) {
      const { cluster, round } = run;
      await run.spec.add({ maintenance: { windows: [] } }, false);
      const isClosed = () =>
        isCurrent(cluster.resource) && conditionOf(cluster.resource, 'MaintenancePending');
      // What was under way before may finish.
      if ((await run.until(isClosed, 30_000)) && round.steps === 1) round.undisturbed = cluster.members;
    },
  },
  'require-approval': { run: ({ cluster }) => cluster.annotate('quorate.io/approval', 'required') },
  approve: {
    async run(run) {
      const { cluster } = run;
      const isHeld = () =>
        isCurrent(cluster.resource) &&
        conditionOf(cluster.resource, 'Blocked')?.reason === 'ApprovalRequired';
      if (!(await run.until(isHeld, 10_000))) return;
      for (const command of commandsIn(cluster.resource?.status?.blocked?.action ?? ''))
        await run.command(command);
    },
  },
};
