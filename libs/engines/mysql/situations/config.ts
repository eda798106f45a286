import { isDeepStrictEqual } from 'node:util';
import type { World as AnyWorld, Situation, Template } from '../../../members/index.ts';
import { configTaken, hasEnded, takesConfig } from '../../../members/situations/config.ts';
import { insteadOfFile, settingsIn, settingsText } from '../config.ts';
import type { MysqlFacts, MysqlSaid } from '../facts.ts';
import type { MysqlSpec } from '../resource.ts';
import type { ChangeMode } from '../steps/index.ts';
import { processOf } from '../steps/plan.ts';
import type { World } from '../topology.ts';

/** Members get what `my.cnf` says, and the group gets the mode that the spec asks for. */

/** `spec.config` with the lines of its ConfigMap, so that both are noted when they work, and rolled back together. */
type Config = MysqlSpec['config'] & { lines?: string[] };

export function withLines(spec: MysqlSpec, { settings }: MysqlFacts): MysqlSpec {
  if (!spec.config || !settings?.ok || !settings.value) return spec;
  const config: Config = { ...spec.config, lines: settings.value };
  return { ...spec, config };
}

/** With those lines. While the ConfigMap cannot be read, members keep what they have. */
export function templateOf({ template, spec, facts, pods }: AnyWorld<MysqlSpec, MysqlSaid>): Template {
  const { settings }: MysqlFacts = facts;
  if (!spec.config || !template.config) return template;
  const { name, lines }: Config = spec.config;
  const isRolledBack = lines && !(settings?.ok && isDeepStrictEqual(settings.value, lines));
  const own = lines ? settingsText(name, lines) : settingsIn(pods[0]?.config ?? '');
  const text = `${own}${isRolledBack ? insteadOfFile(lines) : ''}${template.config.text}`;
  return { ...template, config: { ...template.config, text } };
}

/** No member starts without it, so none is ended. */
export const settingsMissing: Situation<World> = {
  reason: 'SettingsMissing',
  decide({ spec, facts: { settings } }) {
    if (!settings || (settings.ok && settings.value)) return undefined;
    if (!settings.ok) return { message: `could not read: ${settings.error}`, requeueAfterMs: 2000 };
    const evidence = `there is no ConfigMap ${spec.config?.name} with an entry "my.cnf"`;
    const rule = 'a member starts only with the settings that the spec names';
    const blocked = { rule, evidence, action: 'create it, or name another one in spec.config' };
    return { message: evidence, blocked, requeueAfterMs: 2000 };
  },
};

/** While they are missing, a member that is made again would not start. */
export const withSettings = ({ reason, decide }: Situation): Situation<World> => ({
  reason,
  decide: (world) => (settingsMissing.decide(world) ? undefined : decide(world)),
});

/** A pod notes with which settings it was made. So the first ones wait for them. */
export const settingsAwaited: Situation<World> = {
  reason: settingsMissing.reason,
  decide: (world) => (world.pods.length === 0 ? settingsMissing.decide(world) : undefined),
};

/**
 * The primary first: the others get the passwords from it. A server says which settings need a restart. Its pod notes that, and
 * `rolling` makes it again.
 */
export const settingsTaken: Situation<World> = {
  reason: configTaken.reason,
  decide(world) {
    const { primary, facts, template } = world;
    const isLate =
      !primary || (primary.pod.config !== template.config?.text && takesConfig(world, primary.pod));
    return configTaken.decide({
      ...world,
      pods: world.pods.filter((pod) =>
        isLate ? pod === primary?.pod : hasEnded(pod) || facts.members[pod.name]?.ok,
      ),
    });
  },
};

/** The group changes it while it serves, once all its members are there and of one version. */
export const modeChanged: Situation<World> = {
  reason: 'ModeChanged',
  decide({ spec, primary }) {
    const isMultiPrimary = spec.multiMaster === true;
    if (!primary || primary.said.isMultiPrimary === isMultiPrimary) return undefined;
    const why = `${isMultiPrimary ? 'every member' : `${primary.name} alone`} takes writes, because spec.multiMaster changed`;
    const args: ChangeMode = { ...processOf(primary), isMultiPrimary };
    const step = { step: 'changeMode', subject: primary.name, why, args };
    return { message: why, steps: [step], requeueAfterMs: 500 };
  },
};
