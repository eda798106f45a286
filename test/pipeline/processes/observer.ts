import { runService } from '../../../libs/service/run.ts';
import { observerService } from '../../../services/observer/service.ts';
import { observerSettings } from '../../../services/observer/settings.ts';
import { engines } from './engines.ts';

await runService('observer', observerSettings, observerService(engines));
