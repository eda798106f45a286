import { type ResourceType, resourceTypes } from '../../../libs/kube/object.ts';
import { testNamespaceLabels } from '../../e2e/bench/bench.ts';
import { conditionOf, entriesOf, type Fields, isCurrent, type Seen } from '../checks/objects.ts';
import type { Run } from '../run/run.ts';
import type { Operation } from './operation.ts';

/** A User, with a Database or a Topic where the engine has them, in a tenant's namespace. */

const name = 'team-api';

const typeOf = (kind: string): ResourceType => ({
  ...{ group: 'quorate.io', version: 'v1alpha1', kind },
  ...{ plural: `${kind.toLowerCase()}s`, namespaced: true },
});

function specsOf({ cluster: { engine } }: Run, pick: number): [ResourceType, Fields][] {
  const has = (field: string) => field in (engine.schema.properties ?? {});
  const rights = { redis: { access: 'read' }, kafka: { quotas: { producer_byte_rate: 1000 * pick } } }[
    engine.name
  ];
  const deleted = { deletionPolicy: 'Delete' };
  const topic = { ...deleted, replicationFactor: 2 + (pick % 2), config: { 'retention.ms': 1000 * pick } };
  return Object.entries({
    User: { ...rights, rotation: String(pick), keepPreviousPassword: '10s' },
    ...(has('databases') && { Database: { ...deleted, owner: 'team_api' } }),
    ...(has('topics') && { Topic: topic }),
  }).map(([kind, spec]) => [typeOf(kind), spec]);
}

const existing = async (run: Run): Promise<Seen[]> =>
  (
    await Promise.all(specsOf(run, 1).map(([type]) => run.cluster.list(type, run.cluster.teamNamespace)))
  ).flat();

/** A drawn edit of `spec.tenants` takes the team's logins away until it is reverted. */
async function admitTeam({ cluster, spec }: Run): Promise<void> {
  const { kube, teamNamespace: namespace, engine } = cluster;
  const metadata = { name: namespace, labels: testNamespaceLabels() };
  await kube.apply(resourceTypes.namespace, { apiVersion: 'v1', kind: 'Namespace', metadata });
  const limits = Object.keys(Object(engine.schema.properties?.['tenants']).items.properties)
    .filter((field) => /^max(Users|Databases|Topics)$/.test(field))
    .map((field) => [field, 1]);
  await spec.keep({ tenants: [{ namespace, prefix: 'team', ...Object.fromEntries(limits) }] });
}

export const resources: Record<string, Operation> = {
  /** Another `name` rotates the password, and changes the quota and the topic. */
  'apply-resources': {
    requires: 'name',
    async run(run, step) {
      const { cluster } = run;
      const ref = { kind: cluster.engine.type.kind, namespace: cluster.namespace, name: cluster.name };
      const metadata = { name, namespace: cluster.teamNamespace };
      const apply = async () => {
        await admitTeam(run);
        for (const [type, spec] of specsOf(run, Number(step.name)))
          await cluster.kube.apply(type, {
            ...cluster.manifest({ cluster: ref, ...spec }, name, type),
            metadata,
          });
      };
      await run.attempt(apply());
    },
  },
  /** For a settled cluster: they are Ready, the binding logs in, and after their deletion it does not. */
  'check-resources': {
    isCheck: true,
    async run(run) {
      const { cluster, application } = run;
      const fail = (evidence: string) => run.report([{ rule: 'spec-applied-untrue', evidence }]);
      if ((await existing(run)).length === 0) return run.timeline.add('result', 'the API server took none');
      // An edit of this round may have turned authentication off.
      const hasLogins = 'password' in application.binding;
      const pending = async () =>
        (await existing(run))
          .filter((each) => !isCurrent(each) || conditionOf(each, 'Ready')?.status !== 'True')
          .filter((each) => hasLogins || each.kind !== 'User')
          .map((each) => `${each.kind}: ${conditionOf(each, 'Ready')?.message}`);
      if (!(await run.until(async () => (await pending()).length === 0, 120_000)))
        return fail(`not Ready: ${(await pending()).join('; ')}`);
      const binding = entriesOf(
        await cluster.kube.get(resourceTypes.secret, cluster.teamNamespace, `${name}-binding`),
      );
      if (hasLogins && !(await run.until(() => application.logIn(binding), 20_000)))
        return fail('the User is Ready, but its binding Secret does not log in');
      for (const { kind, metadata } of await existing(run))
        await cluster.kube.delete(typeOf(kind), cluster.teamNamespace, name, { uid: metadata.uid ?? '' });
      const isGone = async () =>
        (await existing(run)).length === 0 && !(hasLogins && (await run.attempt(application.logIn(binding))));
      if (!(await run.until(isGone, 70_000)))
        fail('a deleted resource is still there, or its user still logs in');
    },
  },
};
