import assert from 'node:assert/strict';
import { test } from 'node:test';
import { replay } from '../../reconciler/replay.ts';
import { plain } from '../text/paint.ts';
import { hasFailedOver } from './acts.ts';
import { notableLines } from './notable.ts';
import { screenLines } from './screen.ts';
import { hideThenLosePrimary, recorded } from './testing/incidents.ts';
import { viewOf } from './view.ts';

/** What `quorate replay` shows of a failover. services/cli/commands/replay.test.ts runs the command itself. */

const { planner, decisions } = await recorded('postgres', hideThenLosePrimary, { members: 3 });
const failover = decisions.find(hasFailedOver) ?? assert.fail();

const screenOf = (...assignments: string[]): string =>
  screenLines(viewOf(planner, decisions, failover, assignments), replay(planner, failover), plain).join('\n');

test('the failover is among the notable reconciles', () => {
  assert.match(
    notableLines(decisions, 'quorate replay', plain).join('\n'),
    /PrimaryLost +failover from example-1/,
  );
});

test('one screen has what was observed, which situation decided, and what was done', () => {
  const screen = screenOf();
  assert.ok(screen.split('\n').length <= 40, screen);
  assert.match(
    screen,
    /pod example-1 is gone[\s\S]*\d+ did not apply[\s\S]*▶ PrimaryLost[\s\S]*✔ detaching example-3/,
  );
});

test('with a changed field, the screen has both decisions', () => {
  assert.match(screenOf('spec.paused=true'), /Decided: PrimaryLost[\s\S]*Would decide: Paused/);
});
