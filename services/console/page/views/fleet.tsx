import { Group, Kbd, Pagination, Paper, Text, TextInput, Title } from '@mantine/core';
import { useDocumentTitle, useHotkeys } from '@mantine/hooks';
import { Search } from 'lucide-react';
import { useMemo, useRef, useState } from 'react';
import { type Cluster, nameOf } from '../../model/answers.ts';
import { byNeed, type Tone, tones } from '../../model/picture.ts';
import { FaultToleranceMeter, NeedBadge } from '../parts/tone.tsx';
import { linkTo } from '../route.ts';

const pageSize = 50;

const toneWords: Record<Tone, string> = {
  bad: 'need you',
  warning: 'at risk',
  busy: 'in progress',
  idle: 'idle',
  good: 'healthy',
};

/** All clusters, the most urgent first. */
export function FleetView({ clusters }: { clusters: ReadonlyMap<string, Cluster> }) {
  const [search, setSearch] = useState('');
  const [tone, setTone] = useState<Tone>();
  const [page, setPage] = useState(1);
  const field = useRef<HTMLInputElement>(null);
  useHotkeys([['/', () => field.current?.focus()]]);
  const sorted = useMemo(
    () =>
      [...clusters.values()].sort(
        (one, other) => byNeed(one.picture, other.picture) || (nameOf(one) < nameOf(other) ? -1 : 1),
      ),
    [clusters],
  );
  const byTone = Map.groupBy(sorted, ({ picture }) => picture.need.tone);
  const urgent = byTone.get('bad')?.length;
  useDocumentTitle(urgent ? `(${urgent}) Quorate` : 'Quorate');
  const words = search.toLowerCase().split(' ');
  const found = (tone ? (byTone.get(tone) ?? []) : sorted).filter((cluster) => {
    const text = `${nameOf(cluster)} ${cluster.picture.need.word}`.toLowerCase();
    return words.every((word) => text.includes(word));
  });
  const pages = Math.max(1, Math.ceil(found.length / pageSize));
  const present = Math.min(page, pages);
  return (
    <>
      <Group justify="space-between" gap="sm">
        <Title order={1} size="h2">
          {sorted.length.toLocaleString('en')} {sorted.length === 1 ? 'cluster' : 'clusters'}
        </Title>
        <TextInput
          ref={field}
          type="search"
          aria-label="Find a cluster"
          placeholder="Name, namespace or engine"
          w={{ base: '100%', xs: 320 }}
          leftSection={<Search size={16} />}
          rightSection={
            search === '' && (
              <Kbd size="xs" visibleFrom="xs">
                /
              </Kbd>
            )
          }
          value={search}
          onChange={(event) => setSearch(event.target.value)}
        />
      </Group>
      <div className="tiles" hidden={sorted.length === 0}>
        {tones
          .filter((each) => each !== 'idle' || each === tone || byTone.has(each))
          .map((each) => {
            const count = byTone.get(each)?.length ?? 0;
            return (
              <button
                type="button"
                key={each}
                className={`tile ${count > 0 ? each : 'idle'}`}
                aria-pressed={tone === each}
                onClick={() => setTone(tone === each ? undefined : each)}
              >
                <b>{count}</b> <span>{each === 'bad' && count === 1 ? 'needs you' : toneWords[each]}</span>
              </button>
            );
          })}
      </div>
      <Paper withBorder component="nav" aria-label="Clusters" className="clusters">
        {found.slice((present - 1) * pageSize, present * pageSize).map((cluster) => (
          <ClusterRow key={nameOf(cluster)} cluster={cluster} />
        ))}
        {found.length === 0 && (
          <Text c="dimmed" ta="center" p="xl">
            {sorted.length > 0 ? 'No cluster matches.' : 'There is no cluster that you may see.'}
          </Text>
        )}
      </Paper>
      {pages > 1 && (
        <Pagination
          mx="auto"
          siblings={0}
          total={pages}
          value={present}
          onChange={setPage}
          getControlProps={(control) => ({ 'aria-label': `${control} page` })}
        />
      )}
    </>
  );
}

function ClusterRow({ cluster }: { cluster: Cluster }) {
  const { need, margin, members, version } = cluster.picture;
  const [engine, namespace, name] = cluster.key.split('/');
  return (
    <a href={linkTo(cluster)}>
      <span className="which">
        <b>{name}</b>
        <small>
          {engine} {version} · {namespace} · {cluster.kube}
        </small>
      </span>
      <NeedBadge need={need} />
      <span className="what sentence">{need.message}</span>
      <FaultToleranceMeter margin={margin} members={members} />
    </a>
  );
}
