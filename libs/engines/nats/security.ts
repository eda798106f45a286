import { type Blocked, migrateTls, onlyTls, type Situation, tlsIn, type World } from '../../sdk/plan.ts';

/** Pods of earlier releases record no password version. They get the generated password with their next pod. */
export function withEarlierPods<Where extends World>(world: Where): Where {
  const { pods, template } = world;
  return { ...world, pods: pods.map((pod) => ({ config: template.config?.text ?? '', ...pod })) };
}

/**
 * A route needs TLS at both ends or at neither, so a rolling restart would split the cluster. New pods follow the pods
 * that stay, and the spec only if there is none.
 */
export function withTls<Where extends World>(world: Where): Where {
  const { spec, template, pods } = world;
  const staying = pods.filter(({ deleting }) => !deleting);
  const hasTls = staying.some(({ tls }) => tls);
  const { mode, files, trusts, fromMs, issuesFor } = migrateTls(world, spec.tls !== undefined, 1, []);
  if (staying.length > 0 ? !hasTls : mode === 0) return { ...world, template: { ...template, issuesFor } };
  const tls = tlsIn(onlyTls, { files, trusts });
  const settings = { ...template.settings, 'spec.tls': tls };
  return { ...world, template: { ...template, issuesFor, tls: { ...tls, fromMs }, settings } };
}

export const tlsNeedsRestart: Situation = {
  reason: 'TlsNeedsRestart',
  decide({ spec, template, pods }) {
    if ((spec.tls === undefined) === (template.tls === undefined)) return undefined;
    const blocked: Blocked = {
      rule: 'NATS members with and without TLS cannot form a cluster, so a rolling restart cannot change it',
      evidence: `spec.tls was ${spec.tls ? 'added' : 'removed'}, and the members still run ${spec.tls ? 'without' : 'with'} TLS`,
      action: `revert spec.tls; or accept a short outage, and restart all members at once: kubectl delete pod ${pods.map(({ name }) => name).join(' ')}`,
    };
    return { message: blocked.evidence, blocked, requeueAfterMs: 10_000 };
  },
};
