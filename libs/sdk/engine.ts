/** `import … from 'quorate/sdk'`: all that an engine needs. See docs/development/outside-engines.md. */

export * from '../members/runtime.ts';
export { lastedMs } from '../reconciler/timers.ts';
export * from './plan.ts';
export * from './unstable/runtime.ts';
