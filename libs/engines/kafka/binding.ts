import { type BindingDialect, clientTimeouts } from '../../sdk/plan.ts';

const { connectMs, answerMs } = clientTimeouts;

export const binding: BindingDialect = {
  loginNeedsTls: true,
  keys: ({ host, port }) => ({
    // What Spring Cloud Bindings reads.
    'bootstrap-servers': `${host}:${port}`,
    'node-options': JSON.stringify({ connectTimeout: connectMs, requestTimeout: answerMs }),
  }),
};
