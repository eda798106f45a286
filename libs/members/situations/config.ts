import type { Step } from '../../reconciler/contract.ts';
import type { PodFact } from '../facts/facts.ts';
import { sharedStep } from '../steps/builder.ts';
import type { ApplyConfig } from '../steps/config.ts';
import type { Situation, World } from '../world.ts';

/** Online changes of the database's configuration. */

/** Whether the pod can apply the current config without being recreated. */
export function canReloadConfig({ rules, template }: World, pod: PodFact): boolean {
  const { config } = template;
  return config !== undefined && (hasExited(pod) || rules.takes?.(config.text, pod.config ?? '') === true);
}

/** Without the lines for the voters and the password version. */
const settingsIn = (text: string): string =>
  text
    .split('\n')
    .filter((line) => !line.startsWith('#'))
    .join('\n');

/** Its container is about to restart, and reads the config then. */
export const hasExited = ({ hindrance }: PodFact): boolean =>
  hindrance?.reason === 'ContainerFailing' && hindrance.runsSinceMs === null;

/** It did not respond. Kubernetes may report it as ready for a few more seconds. */
const isSilent = ({ facts }: World, { name }: PodFact): boolean => facts.members[name]?.ok === false;

/** All members at once, since none restarts. An unready member may not respond, and gets the config later. */
export const configReloaded: Situation = {
  reason: 'SettingsChanged',
  decide(world) {
    const { config } = world.template;
    const pods = world.pods.filter(
      (pod) =>
        pod.config !== config?.text &&
        !pod.deleting &&
        ((pod.ready && !isSilent(world, pod)) || hasExited(pod)) &&
        canReloadConfig(world, pod),
    );
    if (!config || pods.length === 0) return undefined;
    const isConfigOnly = pods.every((pod) => settingsIn(pod.config ?? '') === settingsIn(config.text));
    const steps = pods.map((pod): Step => {
      const { name, uid } = pod;
      const ip = hasExited(pod) ? null : pod.ip;
      const args: ApplyConfig = { name, uid, ip, text: config.text };
      const how = ip === null ? 'for its next start' : 'without a restart';
      const why = isConfigOnly ? 'gets the updated cluster state' : `gets ${config.path} ${how}`;
      return sharedStep('takeConfig', { subject: name, why: `pod ${name}: ${why}`, args });
    });
    const what = isConfigOnly ? "the cluster state in the members' configuration" : config.path;
    return { message: `${what} has changed: applying it to ${pods.length} members`, steps };
  },
};

/** A crashing member gets a changed config immediately, because that may fix it. */
export const configCorrected: Situation = {
  reason: configReloaded.reason,
  decide(world) {
    const wanted = settingsIn(world.template.config?.text ?? '');
    const pods = world.pods.filter((pod) => hasExited(pod) && settingsIn(pod.config ?? '') !== wanted);
    return configReloaded.decide({ ...world, pods });
  },
};
