import type { TestEvent } from 'node:test/reporters';

/** Says how a test file's process died. The spec reporter prints only "test failed". */
export default async function* exits(events: AsyncIterable<TestEvent>): AsyncGenerator<string> {
  for await (const { type, data } of events) {
    if (type !== 'test:fail') continue;
    const { exitCode, signal } = data.details.error as { exitCode?: number; signal?: string };
    if (signal || exitCode) yield `${data.name} ended with ${signal ?? `exit code ${exitCode}`}\n`;
  }
}
