import assert from 'node:assert/strict';
import { connectBus } from '../../libs/bus/bus.ts';
import { createTestLog } from '../support/log.ts';
import { until } from '../support/wait.ts';
import { type Service, services } from './bench/operator.ts';
import { clusterKinds } from './kinds.ts';
import type { Stage } from './stage.ts';

/**
 * A secret planted in every test cluster. It must reach the members, but nothing that Quorate stores, sends or logs.
 */
export const canary = 'canary-3f9ac71e';
export const canaryEnvironment = [{ name: 'CANARY', value: canary }];

/** Fails if the canary has leaked; returns the places searched. */
export async function checkCanary(stage: Stage): Promise<string[]> {
  const texts = await allOutput(stage);
  for (const [place, text] of texts) assert.ok(!text.includes(canary), `the canary is in ${place}`);
  return [...texts.keys()].filter((place) => texts.get(place) !== '');
}

/**
 * All of Quorate's output as text: streams, Redis, service logs, metrics, and what the observer wrote to Kubernetes.
 */
async function allOutput(stage: Stage): Promise<Map<string, string>> {
  return new Map([
    ...(await streams(stage)),
    ['Redis', await stage.operator.dumpRedis()],
    ...(await logs(stage)),
    ...(await metrics(stage)),
    ['Kubernetes Events', JSON.stringify(await stage.list('events'))],
    [
      'statuses',
      JSON.stringify((await stage.list(clusterKinds.join())).map((resource) => resource['status'])),
    ],
  ]);
}

async function streams(stage: Stage): Promise<[string, string][]> {
  const signal = AbortSignal.timeout(150_000);
  const log = createTestLog();
  const bus = await connectBus({
    url: stage.operator.natsUrl,
    name: 'test',
    streams: 'as they are',
    log,
    signal,
  });
  try {
    const names = ['events', 'decisions', 'dead'] as const;
    const texts = names.map(async (stream): Promise<[string, string]> => {
      let text = '';
      for await (const { payload, headers } of bus.read({ stream, signal }))
        text += `${payload}${JSON.stringify(headers)}\n`;
      return [stream, text];
    });
    return await Promise.all(texts);
  } finally {
    await bus.close();
  }
}

async function logs({ operator }: Stage): Promise<[string, string][]> {
  const read = services.map(async (service) =>
    [...(await operator.logs(service))].map(([name, lines]): [string, string] => [
      `log of ${name}`,
      JSON.stringify(lines),
    ]),
  );
  return (await Promise.all(read)).flat();
}

async function metrics({ operator }: Stage): Promise<[string, string][]> {
  const read = async (url: string): Promise<[string, string]> => {
    return [`metrics of ${url}`, await (await fetch(url)).text()];
  };
  // A process that has just restarted or exited does not listen.
  const readAll = async (service: Service) =>
    Promise.all((await operator.metricsUrls(service)).map(read)).catch(() => undefined);
  const reported = services.map((service) => until(`metrics of ${service}`, () => readAll(service)));
  return (await Promise.all(reported)).flat();
}
