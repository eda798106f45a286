import type { World } from '../world.ts';

/**
 * Members that vote find in their settings who does. One that finds itself there does not begin with an empty volume: it has voted, and
 * has forgotten for what.
 */

/** How the line begins. A running member need not know it. */
const votersLine = '# voters';

export const withoutVoters = (text: string): string =>
  text
    .split('\n')
    .filter((line) => !line.startsWith(votersLine))
    .join('\n');

export function toldWhoVotes<Where extends World>(world: Where): Where {
  const { template, notes } = world;
  const { config } = template;
  if (!config || !notes?.voters) return world;
  const text = `${config.text}${votersLine} ${notes.voters.join(' ')} \n`;
  return { ...world, template: { ...template, config: { ...config, text } } };
}

/** Lines of the shell script that starts the member `$name`. `data`: what is on its volume as soon as it has begun. */
export const refuseEmpty = (data: string): string => `if [ ! -e ${data} ]; then
  case $SETTINGS in *'${votersLine}'*" $name "*)
    echo "the volume of $name is empty. It has voted, and has forgotten for what, so it does not begin." \\
      "Is its data gone for good? Then delete its claim and its pod, and another member takes its place." >&2
    exit 1 ;;
  esac
fi`;
