import { runService } from '../../../libs/service/run.ts';
import { operatorService } from '../../../services/operator/service.ts';
import { workerSettings } from '../../../services/worker/settings.ts';
import { engines } from './engines.ts';

await runService('operator', workerSettings, operatorService(engines));
