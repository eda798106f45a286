import { connectKube } from '../../libs/kube/client.ts';
import { readConfig } from '../../libs/service/config.ts';
import { runProcess } from '../../libs/service/process.ts';
import { version } from '../../libs/service/version.ts';
import { runAgent } from './agent.ts';
import { nodeAgentSettings } from './settings.ts';

// It shares the node's network, so it serves no port.
if (process.argv.includes('--version')) console.log(version);
else
  await runProcess('node-agent', async (context) => {
    const { QUORATE_NODE: node, QUORATE_NETNS_FOLDER: folder } = readConfig(nodeAgentSettings);
    const kube = connectKube({ id: 'local' });
    await runAgent({ ...context, kube, node, folder }).finally(() => kube.close());
  });
