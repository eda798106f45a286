import type { BindingDialect } from '../../members/auth/binding.ts';

export const binding: BindingDialect = {
  loginNeedsTls: true,
  // What Spring Cloud Bindings reads.
  keys: ({ host, port }) => ({ 'bootstrap-servers': `${host}:${port}` }),
};
