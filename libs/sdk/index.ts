/** `import … from 'quorate'`: reads and replays what Quorate records. Engines import `quorate/libs/…`, see docs/outside-engines.md. */
export type { Engine, Plan, Step } from '../engine/contract.ts';
export { type Decision, readDecision } from '../engine/decision.ts';
export { decodeRecording, type Recording } from '../engine/recording.ts';
export { type Replayed, replay } from '../engine/replay.ts';
export { plannerOf } from '../engines/planners.ts';
export { version } from '../service/version.ts';
