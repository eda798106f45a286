import { isTrue } from '../checks/objects.ts';
import type { Run } from '../run/run.ts';
import { reachingCanaries } from '../workloads/canaries.ts';
import type { Operation } from './operation.ts';

/** Random schema changes, and the comparisons that must then find every copy equal. */

const differs = (run: Run, evidence: string): void =>
  run.report([{ rule: 'copy-differs', evidence: evidence.slice(0, 600) }]);

/** By the database's own tool or driver. `undefined` if that fails. */
async function dumpOf(run: Run, member: Run['cluster']['members'][number]): Promise<string | undefined> {
  const { engine, place } = run.cluster;
  const { dumpScript } = (await import(`../workloads/${engine.name}.ts`)) as { dumpScript?: string };
  return run.attempt(
    dumpScript
      ? place.kubectl.run('exec', member.metadata.name, '-c', engine.name, '--', 'sh', '-c', dumpScript)
      : run.application.dump(member),
  );
}

export const contents: Record<string, Operation> = {
  /** `name` is the seed. */
  'change-schema': {
    requires: 'name',
    async run(run, { name }) {
      const member = run.cluster.member();
      const change = member && run.application.changeSchema(Number(name), member).then(() => true);
      if (change && (await run.attempt(change))) run.hasWorkload = true;
    },
  },

  /** For a settled cluster. Its members may have been cloned, rewound, restored or upgraded. */
  verify: {
    isCheck: true,
    async run(run) {
      const { key, engine, members } = run.cluster;
      const mayRefuse = !engine.verifiesMembers || members.length === 1;
      const { isDone, output } = await run.command(`quorate verify ${key}`, { limitMs: 180_000, mayRefuse });
      if (!isDone && / differ:|cannot be compared/.test(output)) differs(run, output);
      if (!mayRefuse) run.applies('copy-differs');
      if (!run.hasWorkload) return;
      const areEqual = async () => {
        const dumps = new Set(await Promise.all(run.cluster.members.map((member) => dumpOf(run, member))));
        return dumps.size === 1 && !dumps.has(undefined);
      };
      if (!(await run.until(areEqual, 20_000))) differs(run, "the members' dumps differ, or cannot be taken");
    },
  },

  /** A backup, PITR where there is one, and the drill's comparison, all while the schema changes. */
  drill: {
    isCheck: true,
    async run(run, { name = '1' }) {
      const { cluster } = run;
      const continuous = cluster.engine.schema.properties?.['backup']?.properties?.['continuous'] && true;
      const query = reachingCanaries[cluster.engine.name]?.query;
      const drillQueries = query && [{ query }];
      await run.spec.add(
        {
          backup: {
            to: { claim: { name: 'backups' } },
            schedule: '0 3 1 1 *',
            drill: 'daily',
            continuous,
            ...(drillQueries && { drillQueries }),
          },
        },
        false,
      );
      if (!continuous) await run.command(`quorate backup ${cluster.key} --no-wait`);
      let seed = Number(name);
      const proof = await run.until(
        async () => {
          const found = cluster.resource?.status?.conditions?.find(
            ({ type, reason }) => type === 'RestoreProven' && reason !== 'NoneYet',
          );
          if (continuous)
            await contents['change-schema']?.run(run, { do: 'change-schema', name: String(seed++) });
          return found;
        },
        600_000,
        15_000,
      );
      run.applies('copy-differs');
      if (Object(run.spec.current()['pod']).sidecars) run.applies('copy-acts');
      run.timeline.add('result', `the drill: ${proof?.message}`);
      if (!isTrue(cluster.resource, 'RestoreProven')) differs(run, proof?.message ?? 'no drill has ended');
    },
  },
};
