import { createServer } from 'node:http';
import { json } from 'node:stream/consumers';
import { setTimeout as sleep } from 'node:timers/promises';
import { runProcess } from '../../../libs/service/process.ts';

/** A fake member's behaviour. */
export interface MemberBehaviour {
  /** The response; `null` drops the connection. */
  says: string | null;
  /** The response delay. */
  afterMs: number;
}

/**
 * One process fakes the members of all clusters. `GET /<name>` queries one, `PUT /<name>` changes its behaviour, and
 * `GET /` returns the query counts.
 */
await runProcess('members', async ({ signal }) => {
  const parts = new Map<string, MemberBehaviour>();
  const askedCounts = new Map<string, number>();
  const server = createServer(async (request, response) => {
    const [name = ''] = (request.url ?? '').slice(1).split('/');
    if (request.method === 'PUT') {
      parts.set(name, (await json(request)) as MemberBehaviour);
      return response.end();
    }
    if (name === '') return response.end(JSON.stringify(Object.fromEntries(askedCounts)));
    askedCounts.set(name, (askedCounts.get(name) ?? 0) + 1);
    const { says, afterMs } = parts.get(name) ?? { says: 'well', afterMs: 0 };
    if (afterMs > 0) await sleep(afterMs);
    return says === null ? response.destroy() : response.end(says);
  });
  server.keepAliveTimeout = 120_000;
  const port = Number(process.env['PORT']);
  await new Promise<void>((resolve) => server.listen(port, '127.0.0.1', resolve));
  await new Promise((resolve) => signal.addEventListener('abort', resolve));
  server.closeAllConnections();
});
