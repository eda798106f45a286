import { passwordLine } from './auth/password.ts';
import type { Facts, ResourceFact } from './facts/facts.ts';
import { withTenants } from './facts/tenants.ts';
import { inertOf } from './inert/parts.ts';
import { asInert } from './inert/spec.ts';
import { withImages } from './lifecycle/images.ts';
import { withMonitoring } from './monitoring/source.ts';
import type { Rules, Template } from './rules.ts';
import { sharedOf } from './spec/cluster-fields.ts';
import { owned, type World } from './world.ts';

/**
 * Builds the `World` that situations read, from the spec and the facts. The engine turns the spec into a template, and the shared
 * features then amend that: an inert copy, monitoring, the users and databases of tenants, the password, and images. Pure.
 */

export function worldOf<Spec, MemberStatus>(
  rules: Rules<Spec, MemberStatus>,
  given: Spec,
  facts: Facts<MemberStatus>,
  resource: ResourceFact,
  nowMs: number,
): World<Spec, MemberStatus> {
  const notes = resource.notes.state === 'recorded' ? resource.notes.notes : undefined;
  // `given` is the user's spec. For an inert copy, `spec` lacks the parts that are turned off.
  const { spec, template: own } = asInert(rules, given, inertOf(facts));
  const shared = sharedOf(rules.resource.spec, spec);
  const { externalAccess: exposed, deletionProtection } = shared;
  const hasPassword = facts.password?.ok === true && facts.password.value !== null;
  const asked = withMonitoring(rules, own, { name: facts.name, hasPassword }, shared.monitoring);
  const template = {
    ...withPassword(withTenants(asked, facts), facts),
    ...(exposed && { exposed }),
    // If the resource is deleted in spite of its protection, as it can be without the admission policy, the PVCs stay for ten years.
    ...(deletionProtection && { keepAfterDelete: '3650d' }),
  };
  const { uid } = resource;
  return withImages({
    rules,
    spec,
    shared,
    facts,
    resource,
    notes,
    nowMs,
    isOldRecord: false,
    // Pods get the recorded version, so that recreating one never upgrades it. `wantedVersion` is the one in the spec.
    template: notes ? { ...template, version: notes.version } : template,
    wantedVersion: template.version,
    cluster: { namespace: facts.namespace, name: facts.name, uid },
    pods: owned(facts.pods, uid),
    claims: owned(facts.claims, uid),
    services: owned(facts.services, uid),
    budgets: owned(facts.budgets, uid),
    listed: Object.values(facts.members).flatMap((report) => rules.listed?.(report) ?? []),
  });
}

/** A password change rolls out like a settings change, so its version is part of the settings. */
function withPassword(template: Template, { password }: Facts): Template {
  const { config } = template;
  if (!config || !password?.ok || !password.value) return template;
  const text = `${config.text}${passwordLine}${password.value.version}\n`;
  return { ...template, config: { ...config, text } };
}
