import { Alert, Text } from '@mantine/core';
import { OctagonAlert } from 'lucide-react';
import type { Blocked } from '../../../../libs/reconciler/contract.ts';
import type { Picture, Tone } from '../../model/picture.ts';
import { Unbroken } from './painted.tsx';
import { Quiet } from './panel.tsx';
import { ToneIcon } from './tone.tsx';

type Condition = Picture['conditions'][number];

/** What a condition means where it holds, and where it does not. Where nothing stands, that is no news. */
const meanings: Record<string, Partial<Record<Condition['status'], [Tone, string]>>> = {
  Available: { True: ['good', 'Clients are served'], False: ['bad', 'Clients are not served'] },
  // It says the same as Available.
  Ready: {},
  Blocked: { True: ['bad', 'Quorate does not go on'] },
  Recovering: { True: ['warning', 'It is recovering'] },
  Degraded: { True: ['warning', 'Something hinders it'] },
  Scaling: { True: ['busy', 'Members come or go'] },
  Upgrading: { True: ['busy', 'It is being upgraded'] },
  SpecApplied: {
    True: ['good', 'It runs as its spec says'],
    False: ['busy', 'Not all of its spec is applied'],
  },
  BackedUp: {
    True: ['good', 'The last backup is complete'],
    False: ['warning', 'It is not backed up as asked'],
  },
  BackedUpContinuously: { True: ['good', 'Its log is kept'], False: ['warning', 'Its log is not kept'] },
  RestoreProven: { True: ['good', 'A restore was proven'], False: ['warning', 'No restore is proven'] },
};

function meaningOf({ type, status }: Condition): [Tone, string] | undefined {
  if (status === 'Unknown') return ['warning', `Nobody knows whether it is ${type}`];
  return type in meanings ? meanings[type]?.[status] : status === 'True' ? ['idle', type] : undefined;
}

/** Conditions in words; each can be asked why. */
export function Conditions({
  conditions,
  ask,
}: {
  conditions: readonly Condition[];
  ask(condition: string): void;
}) {
  const calm = conditions
    .filter((condition) => condition.status === 'False' && !meaningOf(condition))
    .map(({ type }) => type.toLowerCase());
  return (
    <div className="rows">
      {conditions.map((condition) => {
        const [tone, words] = meaningOf(condition) ?? [];
        return (
          tone && (
            <button
              type="button"
              key={condition.type}
              className="row condition"
              onClick={() => ask(condition.type)}
            >
              <ToneIcon tone={tone} size={18} />
              <span>
                <b>{words}</b>
                {condition.type !== 'Blocked' && (
                  <small className="sentence">
                    <Unbroken text={condition.message ?? ''} />
                  </small>
                )}
              </span>
            </button>
          )
        );
      })}
      {calm.length > 0 && (
        <div className="calm">
          <Quiet>Not {new Intl.ListFormat('en', { type: 'disjunction' }).format(calm)}.</Quiet>
        </div>
      )}
    </div>
  );
}

/** Which rule holds Quorate back, what it saw, and what a person can do. */
export function BlockedNote({ blocked: { rule, evidence, action } }: { blocked: Blocked }) {
  return (
    <Alert className="bad" icon={<OctagonAlert size={18} />} title={`Blocked: ${rule}`} role="note">
      <Text size="sm" className="long">
        {evidence}
      </Text>
      <Text size="sm" mt={6}>
        <b>What you can do:</b> {action}
      </Text>
    </Alert>
  );
}
