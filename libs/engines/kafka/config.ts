import type { z } from 'zod';
import { refuseSettings } from '../../members/spec/fields.ts';
import { propertyLine, propertyProblem } from '../../members/spec/properties.ts';

/** `spec.config`: Kafka's own settings, as in server.properties. Pure. */

type Settings = Record<string, unknown>;

/** Settings that Quorate makes itself; with another value members would lose each other, or their data. */
const own =
  /^(process\.roles|node\.id|broker\.id(\..*)?|(advertised\.)?listeners|listener\.security\.protocol\.map|inter\.broker\..*|controller\.(quorum\.(voters|bootstrap\.servers|auto\.join\.enable)|listener\.names)|(metadata\.)?log\.dirs?)$/;

export const checkSettings = refuseSettings((name, value) => {
  if (own.test(name)) return 'Quorate sets this itself: remove it';
  if (!/^[a-z][A-Za-z0-9_.-]*$/.test(name)) return 'is no setting of Kafka';
  return propertyProblem(value);
});

/** With `spec.tls`, also these: with other certificates, members would not trust each other. */
const ownOfTls =
  /^(listener\.name\.[^.]+\.)?ssl\.(keystore|truststore|key|engine|client\.auth|endpoint\.identification)\b/;

export function checkTlsSettings(
  { tls, config = {} }: { tls?: object | undefined; config?: Settings | undefined },
  context: z.RefinementCtx,
): void {
  if (!tls) return;
  for (const name of Object.keys(config).filter((each) => ownOfTls.test(each)))
    context.addIssue({
      code: 'custom',
      path: ['config', name],
      message: 'with spec.tls, Quorate sets this itself: remove it',
    });
}

const least = 'min.insync.replicas';

/** Each partition has three copies where there are as many members, and takes writes while all but one are in sync. */
export function copiesFor(members: number): Settings {
  const copies = Math.min(3, members);
  const inSync = Math.max(1, copies - 1);
  return {
    'default.replication.factor': copies,
    [least]: inSync,
    'offsets.topic.replication.factor': copies,
    'transaction.state.log.replication.factor': copies,
    'transaction.state.log.min.isr': inSync,
    'share.coordinator.state.topic.replication.factor': copies,
    'share.coordinator.state.topic.min.isr': inSync,
  };
}

/** How many copies of a partition must be in sync for it to take writes, unless its topic says otherwise. */
export const leastInSync = (settings: Settings = {}, members: number): number =>
  Number({ ...copiesFor(members), ...settings }[least]);

/** As server.properties has them. */
export const configText = (settings: Settings = {}, members: number): string =>
  Object.entries({ ...copiesFor(members), ...settings })
    .sort(([a], [b]) => (a < b ? -1 : 1))
    .map(([name, value]) => propertyLine(name, value))
    .join('');
