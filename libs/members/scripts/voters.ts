import type { World } from '../world.ts';

/**
 * The config lists the voters. A listed member refuses to start on an empty volume, because it has lost its voting
 * history.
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
