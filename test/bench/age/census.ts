import { readdirSync, readlinkSync, renameSync, writeFileSync } from 'node:fs';
import { queryObjects } from 'node:v8';

/** Loaded into the operator. On SIGUSR2 it writes what the process holds into the file `CENSUS`. */

const { constructor: Timer } = setTimeout(() => undefined).unref();

function isSocket(descriptor: string): boolean {
  try {
    return readlinkSync(`/proc/self/fd/${descriptor}`).startsWith('socket:');
  } catch {
    // That of the listing itself.
    return false;
  }
}

process.on('SIGUSR2', () => {
  // It collects all garbage first.
  const timers = queryObjects(Timer, { format: 'count' });
  const census = {
    sockets: readdirSync('/proc/self/fd').filter(isSocket).length,
    timers,
    heapMib: Math.round(process.memoryUsage().heapUsed / 2 ** 20),
  };
  const file = String(process.env['CENSUS']);
  writeFileSync(`${file}.new`, JSON.stringify(census));
  renameSync(`${file}.new`, file);
});
