/** The part of what engines share that does I/O: for an engine's index.ts, client and steps. Public API, like index.ts. */

export { observeLoaders } from './backup/observe.ts';
export { type OwnLogin, withEitherPassword } from './client/either-password.ts';
export { jsonOf } from './client/http.ts';
export { withInitSqlLimit } from './client/init-sql.ts';
export { type Connect, type Connection, memberClient, timedClient } from './client/member-client.ts';
export { defineEngine, type EngineDefinition, type Observing } from './define-engine.ts';
export { answer } from './facts/answer.ts';
export type { Credentials } from './observe/credentials.ts';
export { pollMembers } from './observe/poll.ts';
export { anyProgram } from './simulator/any-program.ts';
export type { Process } from './simulator/node.ts';
export { takeConfig } from './steps/actions/config.ts';
