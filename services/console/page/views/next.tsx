import { Button, Group, Modal, Stack, Text } from '@mantine/core';
import { useEffect, useMemo, useState } from 'react';
import { plannerOf } from '../../../../libs/engines/planners.ts';
import type { Address, Editable, Planned } from '../../model/answers.ts';
import { problemsIn } from '../../model/schema.ts';
import { Editor } from '../parts/editor.tsx';
import { Failure } from '../parts/failure.tsx';
import { Forecast } from '../parts/forecast.tsx';
import { Panel, Quiet, Waiting } from '../parts/panel.tsx';
import { ToneIcon } from '../parts/tone.tsx';
import { goTo } from '../route.ts';
import { apply, plan, readResource } from '../sources/server.ts';

/** The debounce delay before a forecast. */
const pauseMs = 500;

/** The resource in an editor, beside the forecast of the edit. */
export function NextView({ address }: { address: Address }) {
  const [round, setRound] = useState(0);
  return <Edit key={round} kube={address.kube} cluster={address.key} again={() => setRound(round + 1)} />;
}

function Edit({ kube, cluster, again }: { kube: string; cluster: string; again(): void }) {
  const address = useMemo(() => ({ kube, key: cluster }), [kube, cluster]);
  const [read, setRead] = useState<{ editable?: Editable; error?: unknown }>({});
  const [text, setText] = useState<string>();
  useEffect(() => {
    const { signal } = new AbortController();
    readResource(address, signal).then(
      (editable) => setRead({ editable }),
      (error) => setRead({ error }),
    );
  }, [address]);
  const { editable, error } = read;
  const spec = plannerOf(cluster.split('/')[0] ?? '')?.resource.spec;
  const kind = useMemo(() => editable && { schema: editable.schema, spec }, [editable, spec]);
  if (error !== undefined) return <Failure error={error} />;
  if (!editable || !kind) return <Waiting>Reading the resource</Waiting>;
  const problems = text === undefined ? [] : problemsIn(text, kind);
  return (
    <div className="columns even">
      <Panel
        title="Resource"
        aside={
          <Button size="compact-xs" variant="subtle" c="var(--busy)" onClick={again}>
            Load again
          </Button>
        }
      >
        <Editor initial={editable.text} kind={kind} changed={setText} />
      </Panel>
      <Panel title="What it would do">
        {text === undefined || text === editable.text ? (
          <Quiet>
            Edit the resource to preview its steps here. Ctrl-Space completes fields. Nothing is changed until
            you apply it.
          </Quiet>
        ) : problems.length > 0 ? (
          <Stack gap="xs" role="alert">
            {problems.map(({ from, message }) => (
              <Group key={`${from} ${message}`} gap="xs" wrap="nowrap" align="start">
                <ToneIcon tone="bad" size={18} />
                <Text size="sm">
                  <b>Line {text.slice(0, from).split('\n').length}:</b> {message}
                </Text>
              </Group>
            ))}
          </Stack>
        ) : (
          <Plan key={text} {...{ address, text, again }} readOnly={editable.readOnly} />
        )}
      </Panel>
    </div>
  );
}

function Plan({
  address,
  text,
  readOnly,
  again,
}: {
  address: Address;
  text: string;
  readOnly: string | undefined;
  again(): void;
}) {
  const [state, setState] = useState<{ planned?: Planned; error?: unknown }>({});
  const [stage, setStage] = useState<'asked' | 'applying'>();
  const { planned, error } = state;
  const isOpen = planned === undefined && error === undefined;
  useEffect(() => {
    if (!isOpen) return;
    const stop = new AbortController();
    const ask = () =>
      plan(address, text, stop.signal).then(
        (planned) => setState({ planned }),
        (error) => stop.signal.aborted || setState({ error }),
      );
    const timer = setTimeout(() => void ask(), pauseMs);
    return () => {
      clearTimeout(timer);
      stop.abort();
    };
  }, [address, text, isOpen]);
  if (error !== undefined)
    return (
      <Stack align="start">
        <Failure error={error} />
        <Button variant="default" onClick={() => setState({})}>
          Refresh the preview
        </Button>
      </Stack>
    );
  if (!planned) return <Waiting>Querying the members and simulating the edit</Waiting>;
  const { foreseen, digest } = planned;
  const isBlocked = foreseen.forecast.end === 'blocked';
  const write = () => {
    setStage('applying');
    apply(address, text, digest).then(
      () => {
        goTo(address, 'now');
        again();
      },
      (error) => {
        setStage(undefined);
        setState({ error });
      },
    );
  };
  const refusal =
    readOnly ?? (isBlocked ? 'to apply a blocked plan, use "quorate apply --allow-blocked"' : undefined);
  return (
    <Stack>
      <Forecast foreseen={foreseen} />
      <Group justify="end" gap="sm" wrap="nowrap" className="footing">
        {refusal && (
          <Text size="sm" c="dimmed" className="sentence">
            {refusal}.
          </Text>
        )}
        <Button flex="none" disabled={refusal !== undefined} onClick={() => setStage('asked')}>
          Apply…
        </Button>
      </Group>
      <Modal
        opened={stage !== undefined}
        onClose={() => setStage(undefined)}
        title={<b>Apply the edit?</b>}
        centered
        withCloseButton={false}
      >
        <Text size="sm">
          It is written to <b>{address.key}</b> in the Kubernetes cluster <b>{address.kube}</b>. If the plan
          has changed by then, nothing is written.
        </Text>
        <Group justify="end" mt="md" gap="sm">
          <Button variant="default" onClick={() => setStage(undefined)}>
            Cancel
          </Button>
          <Button loading={stage === 'applying'} onClick={write}>
            Apply
          </Button>
        </Group>
      </Modal>
    </Stack>
  );
}
