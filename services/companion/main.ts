import { companions } from '../../libs/engines/companions.ts';
import { messageOf } from '../../libs/errors/catalogue.ts';
import { companionVariable } from '../../libs/members/provision/companion.ts';
import { version } from '../../libs/service/version.ts';

/** `main.ts ENGINE HOST:PORT`: the entrypoint of a member's companion container. */

const [, , engine = '', address = ''] = process.argv;

async function run(): Promise<void> {
  const runCompanion = await companions[engine]?.();
  if (!runCompanion) throw new Error(`${engine} has no companion`);
  const stop = new AbortController();
  process.once('SIGTERM', () => stop.abort());
  const colon = address.lastIndexOf(':');
  const host = address.slice(0, colon);
  await runCompanion({
    settings: JSON.parse(process.env[companionVariable] ?? 'null'),
    podIp: process.env['POD_IP'] ?? '',
    listen: { host: host === '0.0.0.0' ? undefined : host, port: Number(address.slice(colon + 1)) },
    signal: stop.signal,
  });
}

if (engine === '--version') console.log(version);
else
  await run().catch((error: unknown) => {
    // The status quotes the last line of the log.
    console.error(messageOf(error));
    process.exit(1);
  });
