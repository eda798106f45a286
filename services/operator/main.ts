import { engines } from '../../libs/engines/index.ts';
import { runService } from '../../libs/service/run.ts';
import { workerSettings } from '../worker/settings.ts';
import { operatorService } from './service.ts';

await runService('operator', workerSettings, operatorService(engines));
