import type { World } from '../world.ts';

/**
 * Members that vote find in their settings who does. One that finds itself there does not begin with an empty volume: it has voted, and
 * has forgotten for what.
 */

/** How the line begins. A running member need not know it. */
export const votersLine = '# voters';

export const withoutVoters = (text: string): string =>
  text
    .split('\n')
    .filter((line) => !line.startsWith(votersLine))
    .join('\n');

export function withVoterConfig<Where extends World>(world: Where): Where {
  const { template, notes } = world;
  const { config } = template;
  if (!config || !notes?.voters) return world;
  const text = `${config.text}${votersLine} ${notes.voters.join(' ')} \n`;
  return { ...world, template: { ...template, config: { ...config, text } } };
}
