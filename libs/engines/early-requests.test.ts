import { test } from 'node:test';
import { applied } from './testing/reconciled.ts';
import { allSimulated } from './testing/simulated.ts';

for (const name of allSimulated)
  test(`${name}: a replacement that is requested at any moment of the bootstrap leaves a healthy cluster`, async () => {
    for (let moment = 1; ; moment++) {
      const cluster = applied(name);
      const { plan } = await cluster.until(() => cluster.decisions.length === moment);
      if (plan?.reason === 'Healthy') return;
      // A slow member keeps the bootstrap waiting, so that other operations get their turn.
      Object.assign(cluster.node.running().at(-1) ?? {}, { frozenTicks: 4 });
      await cluster.annotate('replace', cluster.pods()[0]?.metadata.name);
      await cluster.rest();
    }
  });
