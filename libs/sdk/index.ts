/** `import … from 'quorate'`: reads and replays what Quorate records. Engines import `quorate/sdk`, see docs/development/outside-engines.md. */

export { plannerOf } from '../engines/planners.ts';
export type { Engine, Plan, Step } from '../reconciler/contract.ts';
export { type Decision, readDecision } from '../reconciler/decision.ts';
export { decodeRecording, type Recording } from '../reconciler/recording.ts';
export { type Replayed, replay } from '../reconciler/replay.ts';
export { version } from '../service/version.ts';
