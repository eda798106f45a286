import { backupResource } from '../../members/backup/backup-resource.ts';
import { engineName, plan } from './plan.ts';

/** Raise the version with every change of what is decided for the same facts. */
export const planner = { name: engineName, version: 2, resource: backupResource, plan };
