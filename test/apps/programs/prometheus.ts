import { until } from '../../support/wait.ts';
import type { App } from '../app.ts';

/** A record is a moment at which the first member has scraped both. */
export const app: App = {
  packages: { conda: ['prometheus=2.34.0'] },
  inImage: { '/bin/prometheus': 'conda/bin/prometheus' },
  async start(place) {
    const port = (await place.mount('metrics-app')).entry('port');
    const query = `http://metrics-0.metrics.prometheus.svc:${port}/api/v1/query?query=sum(last_over_time(up[3s]))`;
    const hasBoth = async (atMs: number): Promise<boolean> =>
      JSON.parse(await place.get(`${query}&time=${atMs / 1000}`)).data.result[0]?.value[1] === '2';
    const moments = new Map<string, number>();
    return async (record) => {
      await until('it scrapes both', () => hasBoth(moments.set(record, Date.now()).get(record) ?? 0));
      const kept = await Promise.all(
        [...moments].map(async ([name, atMs]) => ((await hasBoth(atMs)) ? name : [])),
      );
      return kept.flat();
    };
  },
};
