import { Socket } from 'node:net';
import { after } from 'node:test';

/**
 * Preloaded into each test file to force it to exit. A failing test can leave reconnecting clients behind, which would
 * keep Node alive forever.
 */
const endInMs = (delayMs: number, why: string) => {
  const end = () => {
    console.error(`${why}; still open: ${[...process.getActiveResourcesInfo(), ...peers()].join(', ')}`);
    process.exit(1);
  };
  setTimeout(end, delayMs).unref();
};

/** The peers of open connections. Node has no public API for this. */
const peers = (): string[] =>
  (process as unknown as { _getActiveHandles(): unknown[] })
    ._getActiveHandles()
    .flatMap((handle) =>
      handle instanceof Socket && handle.remotePort ? `${handle.remoteAddress}:${handle.remotePort}` : [],
    );

// It is imported into the runner, too.
if (process.env['NODE_TEST_CONTEXT'] !== undefined) {
  // The lifecycles of all engines are one file, and the simulated histories run only while a core is idle.
  const minutes = /\/(life\.test|histories-\d)\.ts$/.test(process.argv[1] ?? '') ? 180 : 45;
  endInMs(minutes * 60_000, `this file has run for ${minutes} minutes`);
  after(() => endInMs(60_000, 'the last test ended a minute ago'));
}
