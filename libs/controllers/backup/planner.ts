import { backupResource } from '../../members/backup/backup-resource.ts';
import { engineName, plan } from './plan.ts';

/** Increment the version whenever the same facts lead to a different plan. */
export const planner = { name: engineName, version: 5, resource: backupResource, plan };
