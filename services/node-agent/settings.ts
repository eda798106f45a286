import { z } from 'zod';

export const nodeAgentSettings = z.object({
  QUORATE_NODE: z.string().describe('Name of the node that the agent runs on.'),
  QUORATE_NETNS_FOLDER: z
    .string()
    .default('/run/netns')
    .describe("Where the container runtime mounts the pods' network namespaces."),
});
