import { isDeepStrictEqual } from 'node:util';
import {
  type World as AnyWorld,
  configReloaded,
  hasExited,
  onlyIf,
  reloadableConfig,
  type Situation,
  type Template,
} from '../../../sdk/internal/plan.ts';
import { convertingLine, insteadOfFile, settingsIn, settingsText } from '../config.ts';
import type { MysqlFacts, MysqlStatus } from '../facts.ts';
import type { MysqlSpec } from '../resource.ts';
import { mysqlStep } from '../steps/builder.ts';
import type { ChangeMode } from '../steps/index.ts';
import { processOf } from '../steps/plan.ts';
import type { World } from '../topology.ts';

/**
 * Applies `my.cnf` and the group's primary mode.
 *
 * `spec.config` names a ConfigMap, whose `my.cnf` a member reads at each start. `facts.settings` has that file's server options, or
 * `null` if it is missing. Each pod records the options that it runs with in `pod.config`, so that a change can be applied online.
 */

/** `spec.config` with its ConfigMap's lines, so that both are recorded as working and rolled back together. */
type Config = MysqlSpec['config'] & { lines?: string[] };

/** Copies the ConfigMap's lines into the spec. ../runbook.ts does that before it plans. */
export function withLines(spec: MysqlSpec, { settings }: MysqlFacts): MysqlSpec {
  if (!spec.config || !settings?.ok || !settings.value) return spec;
  const config: Config = { ...spec.config, lines: settings.value };
  return { ...spec, config };
}

/** Adds the ConfigMap's lines to the members' config. While the ConfigMap is unreadable, members keep their settings. */
export function templateOf({ template, spec, facts, pods }: AnyWorld<MysqlSpec, MysqlStatus>): Template {
  const { settings }: MysqlFacts = facts;
  if (!spec.config || !template.config) return template;
  const { name, lines }: Config = spec.config;
  // The lines differ from the ConfigMap's if the spec is an earlier one that worked. The pod then carries the file to start with.
  const isRolledBack = lines && !(settings?.ok && isDeepStrictEqual(settings.value, lines));
  const converting = spec.convertToInnodb ? convertingLine : '';
  const options = lines ? `${settingsText(name, lines)}${converting}` : settingsIn(pods[0]?.config ?? '');
  const replacementFile = isRolledBack ? insteadOfFile(lines) : '';
  const text = `${options}${replacementFile}${template.config.text}`;
  return { ...template, config: { ...template.config, text } };
}

/** No member can start without the ConfigMap. So ../runbook.ts lists this before the rolling update, and none is stopped. */
export const settingsMissing: Situation<World> = {
  reason: 'SettingsMissing',
  decide({ spec, facts: { settings } }) {
    if (!settings || (settings.ok && settings.value)) return undefined;
    if (!settings.ok)
      return { message: `cannot read the ConfigMap: ${settings.error}`, requeueAfterMs: 2000 };
    const evidence = `there is no ConfigMap ${spec.config?.name} with the key "my.cnf"`;
    const rule = 'a member starts only with the settings from spec.config';
    const blocked = { rule, evidence, action: 'create the ConfigMap, or set spec.config to another one' };
    return { message: evidence, blocked, requeueAfterMs: 2000 };
  },
};

/** Suspends a situation while the ConfigMap is missing or unreadable, because a recreated member would not start. */
export const withSettings = (situation: Situation): Situation<World> =>
  onlyIf<World>((world) => !settingsMissing.decide(world), situation);

/**
 * A pod records the settings that it was created with. So while there is no pod, none is created without the ConfigMap, unless the
 * last spec that worked names another one to fall back to.
 */
export const settingsAwaited: Situation<World> = {
  reason: settingsMissing.reason,
  decide: (world) =>
    world.pods.length === 0 && world.rollout?.fallback.template.settings === undefined
      ? settingsMissing.decide(world)
      : undefined,
};

/**
 * Applies changed settings online. The primary goes first, because the passwords replicate from it. If a setting needs a restart,
 * the pod records that, and the rolling update recreates it.
 */
export const settingsApplied: Situation<World> = {
  reason: configReloaded.reason,
  decide(world) {
    const { primary, facts } = world;
    if (!primary) return undefined;
    const reloadOn = (pods: World['pods']) => configReloaded.decide({ ...world, pods });
    const wanted = reloadableConfig(world, primary.pod);
    const isPrimaryDue = wanted !== undefined && wanted !== primary.pod.config;
    if (isPrimaryDue) return reloadOn(world.pods.filter((pod) => pod === primary.pod));
    // A member that does not answer gets the settings later. One whose container has exited reads them at its next start.
    return reloadOn(world.pods.filter((pod) => hasExited(pod) || facts.members[pod.name]?.ok));
  },
};

/**
 * Switches between single-primary and multi-primary mode online. That needs all members present and on the same version, so
 * ../runbook.ts lists it after `unready` and the rolling update.
 */
export const modeChanged: Situation<World> = {
  reason: 'ModeChanged',
  decide({ spec, primary }) {
    const isMultiPrimary = spec.multiMaster === true;
    if (!primary || primary.report.isMultiPrimary === isMultiPrimary) return undefined;
    const why = `switching to ${isMultiPrimary ? 'multi-primary mode' : `single-primary mode on ${primary.name}`}, because spec.multiMaster changed`;
    const args: ChangeMode = { ...processOf(primary), isMultiPrimary };
    const step = mysqlStep('changeMode', { subject: primary.name, why, args });
    return { message: why, steps: [step], requeueAfterMs: 500 };
  },
};
