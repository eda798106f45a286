import type { Shell } from '../../reconciler/shell.ts';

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
