import assert from 'node:assert/strict';
import type { TestContext } from 'node:test';
import type { Setup } from '../../libs/members/auth/setup.ts';

/** A tenant's setup of the database `shop-orders`. */
export const tenantSetup = (...initSql: string[]): Setup => ({
  ...{ database: 'shop-orders', owner: { name: 'shop-blue', tenantPrefix: 'shop' } },
  ...{ extensions: [], initSql, version: 'done', attempt: 'failed' },
});

/** A worker has 512 MiB. */
const maxGrowthKib = 200 * 1024;

/** Each SQL returns far more than the limit. `outcomeOf` runs a setup, and returns what the server has recorded. */
export async function assertFloodsFail(
  t: TestContext,
  outcomeOf: (setup: Setup) => Promise<string>,
  floods: Record<string, string>,
): Promise<void> {
  const beforeKib = process.resourceUsage().maxRSS;
  for (const [title, sql] of Object.entries(floods))
    await t.test(title, async () => {
      const outcome = await outcomeOf({ ...tenantSetup(sql), attempt: title });
      assert.match(outcome, new RegExp(`^${title} .*limit of 4 MiB for the output of initSql`));
      const grownKib = process.resourceUsage().maxRSS - beforeKib;
      t.diagnostic(`${title}: the process has grown by ${Math.round(grownKib / 1024)} MiB`);
      assert.ok(grownKib < maxGrowthKib);
    });
}
