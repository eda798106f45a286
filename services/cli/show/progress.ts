import type { ClusterView } from '../../../libs/inspect/fleet/cluster.ts';
import { followClusters } from '../../../libs/inspect/fleet/clusters.ts';
import { followDecisions } from '../../../libs/inspect/fleet/decisions.ts';
import { createClusterState } from '../../../libs/inspect/fleet/state.ts';
import type { Paint } from '../../../libs/inspect/text/paint.ts';
import { clusterLines } from '../../../libs/inspect/text/table.ts';
import type { WatchableKube } from '../../../libs/kube/client.ts';
import type { Engine } from '../../../libs/reconciler/contract.ts';
import { failsLastingly } from '../../../libs/reconciler/decision.ts';
import type { Log } from '../../../libs/service/log.ts';
import { changeLines, milestoneLines, stepLines } from './changes.ts';
import type { Screen } from './screen.ts';

export interface ProgressOptions {
  kube: WatchableKube;
  /** Without it the steps themselves are not told, only what comes of them. */
  natsUrl: string | undefined;
  engines: readonly Engine[];
  /** The keys of the clusters to show; all without it. */
  only?: readonly string[];
  /** Until `untilEnded` resolves, only failures and milestones get a line. */
  isBrief?: boolean;
  screen: Screen;
  paint: Paint;
  /** Prints one line of progress. */
  say: (line: string) => void;
  log: Log;
  since: Date;
  signal: AbortSignal;
}

export interface Progress {
  /**
   * Resolves once each of these clusters is settled, or blocked for a while; from then on changes are shown as lines on a
   * terminal, too. `undefined` where the signal is aborted before.
   */
  untilEnded(keys: readonly string[]): Promise<End | undefined>;
  /** Resolves when the signal is aborted; rejects where following failed for good. */
  ended: Promise<void>;
}

export type End = 'settled' | 'blocked';

/** How the way of a cluster to its present spec ends; `undefined` while it goes on. A paused one is left as it is. */
const endOf = ({ settled, blocked, phase }: ClusterView): End | undefined =>
  settled || phase === 'Paused' ? 'settled' : blocked ? 'blocked' : undefined;

/** What blocks a cluster for less may be over with the next pass, e.g. when a member is back that was slow to answer. */
const blockedMs = 5_000;

/** Changes come in bursts; one view for all of a burst is enough for a person. */
const burstMs = 40;

/** Shows what happens to all clusters: steps as lines, members in the region of a terminal or as lines, too. */
export function showProgress(options: ProgressOptions): Progress {
  const { kube, natsUrl, engines, only, screen, paint, say, log, since, signal } = options;
  const isShown = ({ key }: { key: string }) => only === undefined || only.includes(key);
  const state = createClusterState(engines);
  const lastLines = new Map<string, string>();
  let look = (_views: readonly ClusterView[]): void => {};
  let isLive = screen.isTerminal;
  let { isBrief = false } = options;
  let shown: readonly ClusterView[] = [];
  let burst: NodeJS.Timeout | undefined;

  const draw = () => {
    burst = undefined;
    if (signal.aborted) return;
    const views = state.views().filter(isShown);
    if (isLive) screen.region(['', ...clusterLines(views, paint)]);
    else for (const line of (isBrief ? milestoneLines : changeLines)(shown, views)) say(line);
    shown = views;
    look(views);
  };
  const changed = () => {
    burst ??= setTimeout(draw, burstMs);
  };

  const ended = Promise.all([
    followClusters({ kube, engines, log, signal }, state, changed),
    natsUrl &&
      followDecisions({ natsUrl, kube: kube.id, log, since, signal }, (decision) => {
        if (!isShown(decision)) return;
        state.decision(decision);
        const lines = isBrief && !failsLastingly(decision) ? [] : stepLines(decision, paint);
        // A pass that fails again in the same way is no news.
        const news = lines.join('\n');
        if (news !== lastLines.get(decision.key)) for (const line of lines) say(line);
        lastLines.set(decision.key, news);
        changed();
      }),
  ]).then(() => clearTimeout(burst));

  return {
    ended,
    async untilEnded(keys) {
      let patience: NodeJS.Timeout | undefined;
      const end = await new Promise<End | undefined>((resolve) => {
        look = (views) => {
          const ends = keys.map((key) => views.filter((view) => view.key === key).map(endOf)[0]);
          if (ends.every((each) => each === 'settled')) resolve('settled');
          else if (!ends.includes(undefined)) patience ??= setTimeout(resolve, blockedMs, 'blocked');
          else {
            clearTimeout(patience);
            patience = undefined;
          }
        };
        signal.addEventListener('abort', () => resolve(undefined));
        look(shown);
      });
      clearTimeout(patience);
      look = () => {};
      screen.region([]);
      if (isLive) for (const line of clusterLines(shown, paint)) screen.line(line);
      isLive = false;
      isBrief = false;
      return end;
    },
  };
}
