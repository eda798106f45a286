import { engineName, restoreResource } from '../../members/backup/restore-resource.ts';
import { plan } from './plan.ts';

/** Raise the version with every change of what is decided for the same facts. */
export const planner = { name: engineName, version: 4, resource: restoreResource, plan };
