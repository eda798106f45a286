import { expiring, lastedMs } from '../../../sdk/engine.ts';
import type { StuckStream } from '../rules.ts';

/** An election and a short lag end well within this time. */
const stuckAfterMs = 45_000;

interface Behind {
  name: string;
  sinceMs: number;
  replicas?: number | undefined;
}

/** By member. Of several streams, a server names one at random. This keeps to one, so that a user can accept its loss. */
const behind = expiring<Behind>(30_000);

/** The replicated stream that this member's `/healthz` has complained about for long, if any. */
export async function stuckStreamAt(
  ip: string,
  complaint: string | undefined,
  replicasOf: (stream: string) => Promise<number | undefined>,
  nowMs = performance.now(),
): Promise<StuckStream | undefined> {
  const [, name] = /'\$G > (\S+?)(?: > \S+)?' is not current(?!.*catching up)/.exec(complaint ?? '') ?? [];
  if (name === undefined) return void behind.delete(ip);
  const known: Behind = behind.get(ip, nowMs) ?? { name, sinceMs: nowMs };
  if (known.name === name) behind.set(ip, known, nowMs);
  if (lastedMs(`stream ${known.name} on ${ip}`, nowMs - known.sinceMs) < stuckAfterMs) return undefined;
  known.replicas ??= await replicasOf(known.name).catch(() => undefined);
  return known.replicas && known.replicas > 1 ? { name: known.name, replicas: known.replicas } : undefined;
}
