import { test } from 'node:test';
import fc from 'fast-check';
import { storyOf } from '../../members/testing/default-history.ts';
import { tellStories } from '../../members/testing/random-histories.ts';
import { reach } from './index.ts';
import { planner } from './planner.ts';
import { natsSpec } from './resource.ts';
import { natsRules } from './rules.ts';
import { withoutVoice } from './simulator/simulator.ts';

test('whatever happens, the members become what is asked for', () =>
  tellStories(
    {
      file: 'libs/engines/nats/histories.test.ts',
      mayBeginEmpty: true,
      spec: fc.integer({ min: 3, max: 5 }).map((members) => natsSpec.parse({ members })),
      edits: {
        membersChanged: (spec, pick) => ({ ...spec, members: 3 + (pick % 3) }),
        versionChanged: (spec, pick) => ({ ...spec, version: `2.9.${pick % 3}` }),
        podChanged: (spec, pick) => ({ ...spec, pod: { labels: { team: String(pick % 3) } } }),
      },
      disturbances: {
        startedWithoutVoice({ node }, pick) {
          const running = node.running();
          const process = running[pick % Math.max(1, running.length)];
          if (process) withoutVoice.add(process);
        },
      },
      begin: storyOf(planner, natsRules, reach),
    },
    60,
  ));
