import assert from 'node:assert/strict';
import { describe, test } from 'node:test';
import { engineNames } from '../../explore/engines.ts';
import { hasPassed, reportOf } from '../../explore/report.ts';
import { play } from '../../explore/run/play.ts';
import { historiesOf } from '../../explore/scenarios.ts';
import { openStage } from '../stage.ts';

/** The explorer's scenario `smoke`, for another Kubernetes than the four nodes. PostgreSQL also gets its pooler. */

const { bench } = (await openStage()).stage;

describe('smoke test', { concurrency: 2, timeout: 7_200_000 }, () => {
  for (const { title, history } of historiesOf('smoke', process.env['LIFE']?.split(',') ?? engineNames))
    test(title, { timeout: 1_800_000 }, async ({ signal }) => {
      const folder = `.quorate/explore/${title.replaceAll(' ', '-')}`;
      if (history.engine === 'postgres') history.start = { ...history.start, pooler: {} };
      const outcome = await play(history, { site: { bench }, folder, signal });
      assert.ok(hasPassed({ history, outcome }), reportOf({ title, history, outcome, folder, flags: '' }));
    });
});
