import type { BindingDialect } from '../../members/auth/binding.ts';

/** What Spring Cloud Bindings reads. */
export const binding: BindingDialect = {
  keys: ({ host, port }) => ({ 'bootstrap-servers': `${host}:${port}` }),
};
