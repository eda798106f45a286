import type { Shell } from '../../sdk/plan.ts';

/** The image has no client. */
export const shell: Shell = {
  local: {
    program: 'nats',
    variables: ({ address, user, password, caFile }) => ({
      NATS_URL: `nats://${address}`,
      NATS_USER: user,
      NATS_PASSWORD: password,
      NATS_CA: caFile,
    }),
  },
};
