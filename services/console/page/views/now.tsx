import { Drawer, Stack, Table } from '@mantine/core';
import { type ReactNode, useState } from 'react';
import { placeOf } from '../../../../libs/inspect/fleet/cluster.ts';
import type { KeptBackup } from '../../model/answers.ts';
import type { RecordHistory } from '../../model/past.ts';
import { backupConditions, type Picture } from '../../model/picture.ts';
import type { About } from '../../model/why.ts';
import { BlockedNote, Conditions } from '../parts/conditions.tsx';
import { EventList } from '../parts/event-list.tsx';
import { Members } from '../parts/members.tsx';
import { Panel, Quiet } from '../parts/panel.tsx';
import { FaultToleranceMeter } from '../parts/tone.tsx';
import { Why } from '../parts/why.tsx';

interface NowProps {
  picture: Picture;
  backups: readonly KeptBackup[];
  past: RecordHistory | undefined;
  /** The placeholder while there are no records. */
  unread: ReactNode;
  lookBack(moment: number): void;
}

const maxBackups = 5;

export function NowView({ picture, backups, past, unread, lookBack }: NowProps) {
  const [about, setAbout] = useState<About>();
  const { members, margin, conditions, blocked } = picture;
  const ofBackups = conditions.filter(({ type }) => backupConditions.includes(type));
  const places = [
    ...Map.groupBy(
      members.filter(({ node }) => node),
      placeOf,
    ),
  ].map(([place, there]) => `${there.map(({ number }) => `#${number}`).join(', ')} on ${place}`);
  const askCondition = (condition: string) => setAbout({ condition });
  const last = (past?.records.length ?? 0) - 1;
  return (
    <Stack>
      {blocked && <BlockedNote blocked={blocked} />}
      <div className="columns">
        <div className="column">
          <Panel title="Members" aside={<FaultToleranceMeter margin={margin} members={members} />}>
            <Members members={members} ask={(object) => setAbout({ object })} />
            {places.length > 0 && <Quiet>{places.join(' · ')}</Quiet>}
          </Panel>
          <Panel title="Recent events" className="last">
            {past ? (
              <EventList past={past} moment={last} around={[6, 0]} isMarked={false} go={lookBack} />
            ) : (
              unread
            )}
          </Panel>
        </div>
        <div className="column">
          <Panel title="Conditions">
            <Conditions
              conditions={conditions.filter((each) => !ofBackups.includes(each))}
              ask={askCondition}
            />
            {conditions.length === 0 && <Quiet>There are none.</Quiet>}
          </Panel>
          <Panel title="Backups">
            <Conditions conditions={ofBackups} ask={askCondition} />
            {!ofBackups.some(({ type }) => type === 'RestoreProven') && (
              <Quiet>
                {ofBackups.length + backups.length === 0
                  ? 'No backup is known.'
                  : 'No restore drill has run. Set backup.drill to schedule one.'}
              </Quiet>
            )}
            {backups.length > 0 && (
              <Table
                mt="xs"
                fz="xs"
                horizontalSpacing={4}
                className="long"
                data={{
                  head: ['Backup', 'State', 'Size', 'Time (UTC)'],
                  body: backups
                    .slice(0, maxBackups)
                    .map(({ name, state, size, time }) => [
                      name,
                      state,
                      size,
                      time.slice(0, 16).replace('T', ' '),
                    ]),
                  ...(backups.length > maxBackups && {
                    caption: `and ${backups.length - maxBackups} older ones`,
                  }),
                }}
              />
            )}
          </Panel>
        </div>
      </div>
      <Drawer
        opened={about !== undefined}
        onClose={() => setAbout(undefined)}
        position="right"
        size="lg"
        title={<span className="label">Why</span>}
        closeButtonProps={{ 'aria-label': 'Close' }}
      >
        {about && (past ? <Why past={past} moment={last} about={about} go={lookBack} /> : unread)}
      </Drawer>
    </Stack>
  );
}
