import { engines } from '../../libs/engines/index.ts';
import { runService } from '../../libs/service/run.ts';
import { whileLeased } from '../worker/leased.ts';
import { workerSettings } from '../worker/settings.ts';
import { operatorService } from './service.ts';

await runService(
  'operator',
  workerSettings,
  whileLeased((term) => operatorService(engines, term)),
);
