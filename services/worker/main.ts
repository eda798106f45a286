import { engines } from '../../libs/engines/index.ts';
import { runService } from '../../libs/service/run.ts';
import { whileLeased } from './leased.ts';
import { withGeneratedLogins } from './logins.ts';
import { withAdmissionPolicies } from './policies.ts';
import { workerService } from './service.ts';
import { workerSettings } from './settings.ts';

await runService(
  'worker',
  workerSettings,
  withAdmissionPolicies(withGeneratedLogins(whileLeased((term) => workerService(engines, term)))),
);
