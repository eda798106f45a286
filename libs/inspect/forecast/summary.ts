import type { ForecastStep } from '../../reconciler/forecast.ts';
import type { Course } from '../../reconciler/forecast-course.ts';
import type { EditForecast, OwnedStorage } from './forecast.ts';

/** What a person approves: the few lines with which a plan opens, in the CLI and in the console. Pure. */

export interface SummaryLine {
  label: 'Restarts' | 'Switchovers' | 'Members' | 'Writes' | 'Clients' | 'Data' | 'Cannot be undone';
  text: string;
  tone: 'good' | 'warning' | 'bad';
}

const maxNames = 6;

function namesText(names: string[]): string {
  const more = names.length - maxNames;
  return [...names.slice(0, maxNames), ...(more > 0 ? [`and ${more} more`] : [])].join(', ');
}

const subjectsOf = (steps: ForecastStep[]): string[] =>
  [...new Set(steps.flatMap(({ subject }) => subject ?? []))].sort(
    new Intl.Collator('en', { numeric: true }).compare,
  );

/** Empty if nothing was simulated. */
export function summaryOf({ edit, changes, forecast, storage }: EditForecast): SummaryLine[] {
  const { course, steps, refusedRevert } = forecast;
  if (!course) return [];
  if (edit === 'delete') return storage ? deletionLines(steps, storage) : [];
  // An engine that stores no state does not report its start as one.
  const isStart = changes.some(({ field, before }) => field === 'spec.stopped' && before === true);
  const phase = isStart && forecast.end === 'rests' ? 'Starting' : forecast.status?.['phase'];
  if (phase === 'Stopped' || phase === 'Starting') return stopOrStartLines(course, phase);
  const withConsequence = (wanted: ForecastStep['consequence']): ForecastStep[] =>
    steps.filter(({ consequence }) => consequence === wanted);
  const final = [
    ...withConsequence('isFinal').map(({ why }) => why),
    ...(refusedRevert ? [refusedRevert] : []),
  ];
  const serves = edit !== 'create';
  return [
    ...(serves ? [restartLine(course), switchoverLine(course)] : []),
    ...memberLines(course),
    ...(serves ? [writesLine(course), ...clientLines(withConsequence('interruptsClients'))] : []),
    ...(serves ? [dataLine(course, withConsequence('movesData'), withConsequence('deletesData'))] : []),
    ...final.map((text): SummaryLine => ({ label: 'Cannot be undone', text, tone: 'bad' })),
  ];
}

/** The simulation ends long before retained PVCs expire. Its last message says when they do. */
function deletionLines(steps: ForecastStep[], { pvcs, membersWithoutPvc }: OwnedStorage): SummaryLine[] {
  const stop: SummaryLine[] = [
    { label: 'Members', text: 'all are deleted', tone: 'bad' },
    { label: 'Writes', text: 'stop', tone: 'bad' },
  ];
  const deleted = subjectsOf(steps.filter(({ consequence }) => consequence === 'deletesData'));
  const retained = pvcs.filter((name) => !deleted.includes(name));
  const kept = `stays on the retained PVCs ${namesText(retained)}`;
  if (retained.length > 0 && membersWithoutPvc.length === 0)
    return [
      ...stop,
      { label: 'Data', text: `${kept}; apply the cluster again to get it back`, tone: 'warning' },
    ];
  if (retained.length > 0) {
    const text = `${kept}; that of ${namesText(membersWithoutPvc)} is lost, because it is on no PVC`;
    return [...stop, { label: 'Data', text, tone: 'bad' }];
  }
  const text =
    pvcs.length === 0
      ? 'is lost, because the members have no PVCs'
      : `is deleted with the PVCs ${namesText(pvcs)}`;
  return [
    ...stop,
    { label: 'Data', text, tone: 'bad' },
    { label: 'Cannot be undone', text: 'only a backup can bring the data back', tone: 'bad' },
  ];
}

/** The pods of a stopped cluster come and go, but its members stay. */
function stopOrStartLines({ removed }: Course, phase: 'Stopped' | 'Starting'): SummaryLine[] {
  // The simulation of a start ends before the first pod runs.
  if (phase === 'Starting') return [{ label: 'Members', text: 'all start with their data', tone: 'good' }];
  return [
    { label: 'Members', text: `${removed.length} stop, and keep their PVCs`, tone: 'warning' },
    { label: 'Writes', text: 'stop until the cluster is started again', tone: 'bad' },
  ];
}

function restartLine({ restarted }: Course): SummaryLine {
  if (restarted.length === 0) return { label: 'Restarts', text: 'none', tone: 'good' };
  return { label: 'Restarts', text: `${restarted.length}: ${namesText(restarted)}`, tone: 'warning' };
}

/** Which replica leads afterwards depends on their lag at that moment, so none is named. */
function switchoverLine({ newLeaders }: Course): SummaryLine {
  if (newLeaders.length === 0) return { label: 'Switchovers', text: 'none', tone: 'good' };
  return { label: 'Switchovers', text: String(newLeaders.length), tone: 'warning' };
}

function memberLines({ added, removed }: Course): SummaryLine[] {
  const parts = [
    ...(added.length > 0 ? [`${added.length} added (${namesText(added)})`] : []),
    ...(removed.length > 0 ? [`${removed.length} removed (${namesText(removed)})`] : []),
  ];
  if (parts.length === 0) return [];
  return [{ label: 'Members', text: parts.join(', '), tone: removed.length > 0 ? 'warning' : 'good' }];
}

function writesLine({ hasOutage, newLeaders, restarted, removed }: Course): SummaryLine {
  const label = 'Writes';
  if (hasOutage) return { label, text: 'stop while a member that they need is down', tone: 'bad' };
  if (newLeaders.length > 0) return { label, text: 'pause briefly at each switchover', tone: 'warning' };
  if (restarted.length + removed.length === 0) return { label, text: 'go on', tone: 'good' };
  return { label, text: 'go on; the clients of a member that stops must reconnect', tone: 'good' };
}

function clientLines(interrupting: ForecastStep[]): SummaryLine[] {
  if (interrupting.length === 0) return [];
  const text = `those of ${namesText(subjectsOf(interrupting))} are cut off, and may need a new address or new settings`;
  return [{ label: 'Clients', text, tone: 'bad' }];
}

function dataLine({ added }: Course, moving: ForecastStep[], deleting: ForecastStep[]): SummaryLine {
  const deleted = subjectsOf(deleting);
  const parts = [
    ...(moving.length > 0 ? ['is moved between members'] : []),
    ...(moving.length === 0 && added.length > 0 ? ['new members get their share or copy of it'] : []),
    ...(deleted.length > 0 ? [`the PVCs of ${namesText(deleted)} are deleted`] : []),
    ...deleting.filter(({ subject }) => subject === undefined).map(({ why }) => why),
  ];
  if (parts.length === 0) return { label: 'Data', text: 'nothing is moved or deleted', tone: 'good' };
  return { label: 'Data', text: parts.join('; '), tone: deleting.length > 0 ? 'warning' : 'good' };
}
