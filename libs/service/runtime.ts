/**
 * Node's options for the services. A test keeps the chart and the image in sync with them.
 * docs/development/benchmarks.md has their effects.
 */

export const nodeOptionsOf = (service: string): string[] => [
  // In MiB. V8 reserves three times this, so the small operator uses less.
  `--max-semi-space-size=${service === 'operator' ? 4 : 16}`,
];

/** With an arena for each thread, glibc keeps what V8's compilers have freed (mallopt(3)). */
export const allocatorSettings = { MALLOC_ARENA_MAX: '1' };

/** Where the image has code that was compiled in advance. */
export const compiledSettings = { NODE_COMPILE_CACHE: '/app/compiled', NODE_COMPILE_CACHE_PORTABLE: '1' };
