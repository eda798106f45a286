import { resolve } from 'node:path';
import { QuorateError } from '../../../libs/errors/catalogue.ts';
import type { Endpoints } from '../../../libs/inspect/fleet/endpoints.ts';
import { serviceAccountCredentials } from '../../../libs/kube/service-account.ts';
import { readConfig, settings } from '../../../libs/service/config.ts';
import { kubeFrom } from '../records/arguments.ts';
import { readRun } from '../run-folder.ts';

/**
 * The API server in KUBECONFIG, or else that of the run in this folder, or of this pod. Throws CONFIG_INVALID without
 * any.
 */
export async function findEndpoints(dir: string, kube?: string): Promise<Endpoints> {
  const run = await readRun(resolve(dir));
  const kubeconfigPath = process.env['KUBECONFIG'] || run?.kubeconfigPath;
  if (kubeconfigPath === undefined && serviceAccountCredentials() === undefined) {
    throw new QuorateError(
      'CONFIG_INVALID',
      `KUBECONFIG is not set, there is no ~/.kube/config, and no "quorate up" runs in ${resolve(dir)}`,
    );
  }
  // A local run's records apply only to its own API server.
  const natsUrl =
    process.env['NATS_URL'] || (kubeconfigPath === run?.kubeconfigPath ? run?.natsUrl : undefined);
  const { QUORATE_NAMESPACES: namespaces } = readConfig(settings.pick({ QUORATE_NAMESPACES: true }));
  return { kube: kubeFrom(kube), kubeconfigPath, namespaces, natsUrl };
}
