import type { PodFact } from '../facts/facts.ts';
import type { Rules, Template } from '../rules.ts';
import { script } from '../scripts/load.ts';

/**
 * A full image reference does not tell the server's version, so each start of a member checks it. An init container could
 * not: it does not run again when the image is changed in place. Pure.
 */

export interface VersionCheck {
  /** A shell command. The first number that it prints is the version of the server in the image. */
  command: string;
  /** How many numbers of the version must match. The rest may differ, because a tag can move to a later patch. */
  seriesParts: 1 | 2;
}

export const versionVariable = 'MEMBER_VERSION';

const checkScript = script('libs/members/scripts/check-version.sh');

const checks = ({ settings, paths }: Template): boolean => settings?.[paths.image] === true;

/** The lines before the start script, if a pod with this image needs them. */
export function versionPrelude(
  { versionCheck }: Rules,
  template: Template,
  image: string,
): string | undefined {
  if (!versionCheck || !(checks(template) || image === template.fullImage)) return undefined;
  const { command, seriesParts } = versionCheck;
  return `server_version() { ${command}; }\nseries_parts=${seriesParts}\n${checkScript}`;
}

/** The pod must be recreated to gain or lose the check. */
export const hasOtherCheck = (template: Template, { madeWith }: PodFact): boolean =>
  madeWith !== null && checks(template) !== (madeWith.parts[template.paths.image] !== undefined);

/** What the check said, if it ended this container. */
export const wrongVersionIn = ({
  exitCode,
  message = '',
}: {
  exitCode?: number;
  message?: string;
}): string | undefined => (exitCode === 78 ? /^wrong server version: (.*)$/m.exec(message)?.[1] : undefined);
