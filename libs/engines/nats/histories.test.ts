import { test } from 'node:test';
import * as fc from 'fast-check';
import {
  defaultHistory,
  type HistoryOptions,
  runHistories,
  testInterruptions,
} from '../../sdk/testing/index.ts';
import { engine } from './index.ts';
import { type NatsSpec, natsSpec } from './resource.ts';
import { natsRules } from './rules.ts';
import { commits, natsSimulator, unheardProcesses } from './simulator/simulator.ts';

const scenarios: HistoryOptions<NatsSpec> = {
  file: 'libs/engines/nats/histories.test.ts',
  drawsOperations: true,
  mayBeginEmpty: true,
  spec: fc.integer({ min: 3, max: 5 }).map((members) => natsSpec.parse({ members })),
  edits: {
    membersChanged: (spec, pick) => ({ ...spec, members: 3 + (pick % 3) }),
    versionChanged: (spec, pick) => ({ ...spec, version: `2.9.${pick % 3}` }),
    podChanged: (spec, pick) => ({
      ...spec,
      pod: { labels: { team: String(pick % 3) } },
      password: pick % 2 ? {} : undefined,
    }),
  },
  disturbances: {
    startedWithoutVoice({ node }, pick) {
      const running = node.running();
      const process = running[pick % Math.max(1, running.length)];
      if (process) unheardProcesses.add(process);
    },
  },
  begin(spec) {
    const scenario = defaultHistory(engine, natsRules, natsSimulator)(spec);
    return { ...scenario, commits: (counts) => commits(scenario.node.running(), counts) };
  },
};

test('under random faults, the members converge to the spec', () => runHistories(scenarios, 60));

testInterruptions(scenarios, natsSpec.parse({ members: 3, storage: { class: 'first' } }));
