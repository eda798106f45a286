import { runService } from '../../../libs/service/run.ts';
import { workerService } from '../../../services/worker/service.ts';
import { workerSettings } from '../../../services/worker/settings.ts';
import { engines } from './engines.ts';

await runService('worker', workerSettings, workerService(engines));
