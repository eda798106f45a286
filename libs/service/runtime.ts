/**
 * How Node is started for a service. The chart and the image say the same, and a test keeps it so.
 * docs/development/benchmarks.md tells what each of these saves.
 */

/** Node's options for the service of that name. */
export const nodeOptionsOf = (service: string): string[] => [
  // Room for young garbage, in MiB. V8 keeps three times as much, so the operator, which is there to be small, takes less.
  `--max-semi-space-size=${service === 'operator' ? 4 : 16}`,
];

/** With an arena for each thread, glibc keeps what V8's compilers have freed (mallopt(3)). */
export const allocatorSettings = { MALLOC_ARENA_MAX: '1' };

/** Where the image has code that was compiled in advance. */
export const compiledSettings = { NODE_COMPILE_CACHE: '/app/compiled', NODE_COMPILE_CACHE_PORTABLE: '1' };
