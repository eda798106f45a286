import { runService } from '../../../libs/service/run.ts';
import { watcherService } from '../../../services/watcher/service.ts';
import { watcherSettings } from '../../../services/watcher/settings.ts';
import { engines } from './engines.ts';

await runService('watcher', watcherSettings, watcherService(engines));
