import { type AdoptionDriver, messageOf } from '../../../sdk/internal/plan.ts';
import { clientPort, sentinelPort } from '../ports.ts';
import { settingsOf } from '../source/settings.ts';
import { fenceOf } from './fence.ts';
import { whyNoReplica } from './replica.ts';
import { rearm } from './sentinels.ts';
import { loginsOf, survey } from './survey.ts';

export const adoption: AdoptionDriver = {
  images: /^(redis|valkey)$/,
  port: clientPort,
  companion: { port: sentinelPort, open: rearm },
  logins: loginsOf,
  survey,
  settings: settingsOf,
  fence: fenceOf,
  // A reply begins with its kind. Most others, such as LOADING, BUSY and MASTERDOWN, pass.
  isPermanent: (error) => /: (NOPERM |ERR unknown (sub)?command|ERR syntax error)/i.test(messageOf(error)),
  whyNoReplica,
};
