import type { Step } from '../../reconciler/contract.ts';
import { counted } from '../../reconciler/counted.ts';
import { passwordLineIn } from '../auth/password.ts';
import type { PodFact } from '../facts/facts.ts';
import type { ApplyConfig } from '../steps/actions/config.ts';
import { sharedStep } from '../steps/builder.ts';
import type { Situation, World } from '../world.ts';
import { shownField } from './differences.ts';

/**
 * Applies a change of the database's configuration without recreating pods, where the engine says that it can (`Rules.takes`). Any
 * other change needs a rolling update, see update.ts. Pure.
 */

/** Whether the pod can apply the current config without being recreated. */
export function canReloadConfig({ rules, template }: World, pod: PodFact): boolean {
  const { config } = template;
  return config !== undefined && (hasExited(pod) || rules.takes?.(config.text, pod.config ?? '') === true);
}

/**
 * The config text that the pod can apply online, if any. If the new config needs a restart that waits for a maintenance window, this
 * is the pod's present config with only the new password line, so that a password rotation need not wait.
 */
export function reloadableConfig(world: World, pod: PodFact): string | undefined {
  const { rules, template, isHeld } = world;
  if (canReloadConfig(world, pod)) return template.config?.text;
  const present = pod.config ?? '';
  const oldLine = passwordLineIn(present);
  const newLine = passwordLineIn(template.config?.text);
  if (!isHeld || newLine === undefined) return undefined;
  const text = oldLine === undefined ? `${present}${newLine}\n` : present.replace(oldLine, newLine);
  return rules.takes?.(text, present) ? text : undefined;
}

/** The config without its comment lines, in which Quorate keeps cluster state: the voters and the password version. */
const settingsIn = (text: string): string =>
  text
    .split('\n')
    .filter((line) => !line.startsWith('#'))
    .join('\n');

/** The pod has the settings of the spec, and lacks only newer cluster state, which it gets without a restart. */
export function lacksOnlyState(world: World, pod: PodFact): boolean {
  const text = world.template.config?.text;
  if (text === undefined || text === pod.config) return false;
  return settingsIn(text) === settingsIn(pod.config ?? '') && canReloadConfig(world, pod);
}

/** The pod's container has failed and is about to restart. It reads the config at that start. */
export const hasExited = ({ hindrance }: PodFact): boolean =>
  hindrance?.reason === 'ContainerFailing' && hindrance.runsSinceMs === null;

/** The member did not respond. Kubernetes may report its pod as ready for a few more seconds. */
const isSilent = ({ facts }: World, { name }: PodFact): boolean => facts.members[name]?.ok === false;

/** Updates all members at once, since none restarts. A running member that is unready may not respond, and gets the config later. */
export const configReloaded: Situation = {
  reason: 'SettingsChanged',
  decide(world) {
    const { config } = world.template;
    const textFor = (pod: PodFact) => reloadableConfig(world, pod) ?? pod.config;
    const pods = world.pods.filter(
      (pod) =>
        pod.config !== textFor(pod) &&
        !pod.deleting &&
        ((pod.ready && !isSilent(world, pod)) || hasExited(pod)),
    );
    if (!config || pods.length === 0) return undefined;
    const isStateOnly = pods.every((pod) => settingsIn(pod.config ?? '') === settingsIn(textFor(pod) ?? ''));
    const field = shownField(world, config.path);
    const steps = pods.map((pod): Step => {
      const { name, uid } = pod;
      const ip = hasExited(pod) ? null : pod.ip;
      const args: ApplyConfig = { name, uid, ip, text: textFor(pod) ?? '' };
      const how = ip === null ? 'for its next start' : 'without a restart';
      const why = isStateOnly ? 'gets the updated cluster state' : `gets ${field} ${how}`;
      return sharedStep('takeConfig', { subject: name, why: `pod ${name}: ${why}`, args });
    });
    const what = isStateOnly ? "the cluster state in the members' configuration" : field;
    return { message: `${what} has changed: applying it to ${counted(pods.length, 'member')}`, steps };
  },
};

/** A crashing member gets a changed config immediately, because that may fix it. */
export const configCorrected: Situation = {
  reason: configReloaded.reason,
  decide(world) {
    const wanted = settingsIn(world.template.config?.text ?? '');
    const pods = world.pods.filter((pod) => hasExited(pod) && settingsIn(pod.config ?? '') !== wanted);
    // The world has only the crashing pods, so the healthy members keep their config for the moment.
    return configReloaded.decide({ ...world, pods });
  },
};
