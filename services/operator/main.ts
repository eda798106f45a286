import { engines } from '../../libs/engines/index.ts';
import { runService } from '../../libs/service/run.ts';
import { whileLeased } from '../worker/leased.ts';
import { withGeneratedLogins } from '../worker/logins.ts';
import { withAdmissionPolicies } from '../worker/policies.ts';
import { workerSettings } from '../worker/settings.ts';
import { operatorService } from './service.ts';

await runService(
  'operator',
  workerSettings,
  withAdmissionPolicies(withGeneratedLogins(whileLeased((term) => operatorService(engines, term)))),
);
