import type { Command } from 'commander';
import { engineOf } from '../../../libs/engines/index.ts';
import { exampleCluster } from '../../../libs/engines/names.ts';
import { QuorateError } from '../../../libs/errors/catalogue.ts';
import { connectKube } from '../../../libs/kube/client.ts';
import { resourceTypeOf } from '../../../libs/kube/definition.ts';
import { controllerOf, labels, resourceTypes } from '../../../libs/kube/object.ts';
import { canReplace, replaceAnnotation } from '../../../libs/members/nodes/state.ts';
import { namespaceFrom } from '../records/arguments.ts';
import { findPlace } from '../remote/place.ts';
import { confirm } from '../show/confirm.ts';

interface ReplaceOptions {
  namespace?: string;
  yes?: true;
  kube?: string;
  dir: string;
}

const help = `
A primary hands over first. The member is deleted only while the others hold all its data; if they
do not, the condition Degraded says why. Its PVC is kept as long as storage.keepAfterDelete says.

Example:
  quorate replace ${exampleCluster.name}-2`;

export function addReplace(program: Command): void {
  program
    .command('replace')
    .description('replace a member by a new one with a new volume')
    .argument('<member>', 'the name of its pod')
    .option('-n, --namespace <namespace>', 'its namespace (default: that of the kubeconfig)')
    .option('-y, --yes', 'do not ask')
    .option('--kube <id>', 'the id of the Kubernetes cluster of that API (default: QUORATE_KUBE or local)')
    .option('--dir <dir>', 'the folder of the run to ask', '.quorate')
    .addHelpText('after', help)
    .action(replace);
}

async function replace(member: string, options: ReplaceOptions): Promise<void> {
  const { kube: id, kubeconfigPath } = await findPlace(options.dir, options.kube);
  const namespace = namespaceFrom(options.namespace);
  const kube = connectKube({ id, kubeconfigPath });
  try {
    const pod = await kube.get(resourceTypes.pod, namespace, member);
    const { [labels.engine]: engineName = '', [labels.member]: number } = pod?.metadata.labels ?? {};
    const [engine, owner] = [engineOf(engineName), pod && controllerOf(pod)];
    if (!engine || !owner || number === undefined)
      throw new QuorateError('KUBE_REFUSED', `there is no member ${member} in namespace ${namespace}`);
    if (!canReplace(engine))
      throw new QuorateError(
        'KUBE_REFUSED',
        `no other member is known to have the data of ${member}. To give it up: kubectl delete pvc,pod ${member} -n ${namespace}`,
      );
    const question = `Replace ${member} of ${engine.resource.kind} ${namespace}/${owner.name}?`;
    if (!options.yes && !(await confirm(question, process.stdin, process.stdout))) {
      console.log('Nothing was changed.');
      process.exitCode = 1;
      return;
    }
    const metadata = { uid: owner.uid, annotations: { [replaceAnnotation]: member } };
    await kube.patch(resourceTypeOf(engine.resource), namespace, owner.name, { metadata });
    console.log(`Requested. To follow it: quorate status ${engine.name}/${namespace}/${owner.name} --watch`);
  } finally {
    await kube.close();
  }
}
