import type { AdoptionDriver } from '../../../sdk/plan.ts';
import { clientPort } from '../ports.ts';
import { settingsOf } from '../source/settings.ts';
import { fenceOf } from './fence.ts';
import { loginsOf, survey } from './survey.ts';

export const adoption: AdoptionDriver = {
  images: /^(redis|valkey)$/,
  port: clientPort,
  logins: loginsOf,
  survey,
  settings: settingsOf,
  fence: fenceOf,
};
