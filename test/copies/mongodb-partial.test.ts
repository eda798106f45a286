import assert from 'node:assert/strict';
import { test } from 'node:test';
import { MongoClient } from 'mongodb';
import { backupDriver } from '../../libs/engines/mongodb/backup/index.ts';
import { connectMongodb } from '../../libs/engines/mongodb/client/client.ts';
import { dumpOf } from '../explore/workloads/mongodb.ts';
import { newFolder, startSet } from './mongodb-servers.ts';
import { dropsDuring, dropTexts, restorer } from './partial.ts';

/** Partial restores on real servers. One replica set stands for the scratch cluster. */

const tenant = { prefix: 'shop', extensions: [] };

test('MongoDB', async (t) => {
  const [live, scratch] = await Promise.all([startSet(t, [newFolder()]), startSet(t, [newFolder()])]);
  const restore = restorer(backupDriver, live, scratch);
  const [host = ''] = live.hosts;
  const admin = connectMongodb(host, { timeoutMs: 60_000, signal: t.signal, password: live.access.password });
  t.after(() => admin.close());
  for (const user of ['app', 'shop_api', 'shop_reader']) await admin.keepUser(user, 'known', '1');
  function as(user: string): MongoClient {
    const client = new MongoClient(`mongodb://${user}:known@${host}/?authSource=app`, {
      directConnection: true,
    });
    t.after(() => client.close());
    return client;
  }
  const [owner, reader] = [as('shop_api'), as('shop_reader')];
  let count = 0;
  /** The same on both sets. */
  async function newDatabase(): Promise<string> {
    const name = `shop_db${++count}`;
    await admin.keepDatabase(name, 'shop_api', true);
    for (const { client } of [live, scratch]) {
      const db = client.db(name);
      await db.createCollection('invoices', { validator: { total: { $gte: 0 } } });
      await db
        .collection<{ _id: number; total: number }>('invoices')
        .insertMany(Array.from({ length: 900 }, (_, n) => ({ _id: n, total: n })));
      await db.collection('invoices').createIndex({ total: -1 }, { name: 'by.total' });
      await db.createCollection('invoices.log', { capped: true, size: 4096 });
      await db.createCollection('big', { viewOn: 'invoices', pipeline: [{ $match: { total: { $gt: 5 } } }] });
    }
    return name;
  }
  const dump = (database: string) => dumpOf(live.client, database);
  const names = async (database: string) =>
    (await owner.db(database).listCollections().toArray()).map(({ name }) => name).sort();
  const ruin = (database: string) =>
    owner
      .db(database)
      .collection('invoices')
      .updateMany({}, { $set: { total: 0 } });

  await t.test('a dropped collection gets its name back, and another lands beside it', async () => {
    const database = await newDatabase();
    const before = await dump(database);
    await owner.db(database).dropCollection('invoices');
    const asked = restore({ database, table: 'invoices', tenant });
    await asked.interruptAt(/indexes/);
    await asked.interruptAt(/^comparing/);
    const outcome = await asked.runInterrupted('copy');
    assert.deepEqual([outcome?.name, outcome?.checked], ['invoices', '3 objects, 1 compared by checksum']);
    assert.equal(await dump(database), before);
    await ruin(database);
    await owner.db(database).dropCollection('big');
    const beside = restore({ database, table: 'invoices', tenant });
    const { name = '', notes } = (await beside.run('copy')) ?? {};
    assert.equal(name, `invoices_restored_${beside.suffix}`);
    assert.equal(
      await owner
        .db(database)
        .collection(name)
        .countDocuments({ total: { $gt: 0 } }),
      899,
    );
    assert.deepEqual(notes, ['the view big depended on the collection, and was not restored']);
  });

  for (const table of ['invoices', undefined])
    await t.test(
      `a replaced ${table ? 'collection' : 'database'} is kept with every acknowledged write, and an undo brings it back`,
      async () => {
        const database = await newDatabase();
        const [restored, db] = [await dump(database), owner.db(database)];
        await ruin(database);
        if (!table)
          await Promise.all([
            db.createCollection('newer'),
            db.dropCollection('big'),
            db.createCollection('all', { viewOn: 'invoices' }),
          ]);
        const ruined = await dump(database);
        const asked = restore({ database, table, replace: true, tenant });
        await asked.runInterrupted('copy');
        assert.equal(await db.collection('big').countDocuments(), 894);
        assert.equal(
          await db.collection(`replaced_${asked.suffix}.invoices`).countDocuments({ total: 0 }),
          900,
        );
        await asked.runInterrupted('undo');
        await asked.run('expire');
        assert.equal(await dump(database), ruined);

        let [isOver, written] = [false, 0];
        const writers = [1, 2, 3, 4].map(async () => {
          while (!isOver)
            await db
              .collection('invoices')
              .insertOne({ total: 1000 })
              .then(
                () => written++,
                () => undefined,
              );
        });
        const again = restore({ database, table, replace: true });
        await again.run('copy').finally(() => {
          isOver = true;
        });
        await Promise.all(writers);
        const found = await Promise.all(
          ['invoices', `replaced_${again.suffix}.invoices`].map((name) =>
            db.collection(name).countDocuments({ total: 1000 }),
          ),
        );
        assert.equal(
          found.reduce((sum, each) => sum + each),
          written,
        );
        await db.collection('invoices').deleteMany({ total: 1000 });
        await again.run('expire');
        assert.equal(await dump(database), restored);
      },
    );

  await t.test(
    'a database lands beside, with a time series, and its grants end with those of the original',
    async () => {
      const database = await newDatabase();
      const series = await scratch.client
        .db(database)
        .createCollection('series', { timeseries: { timeField: 'at' } });
      await series.insertOne({ at: new Date(), value: 1 });
      await admin.keepGrants?.('shop_reader', [{ database, access: 'read' }], '1');
      await assert.rejects(
        restore({ database, replace: true }).run('copy'),
        /cannot rename the time series series/,
      );
      const asked = restore({ database, as: 'shop_before', tenant });
      await asked.interruptAt(/^comparing/);
      await asked.runInterrupted('copy');
      assert.deepEqual(
        (await names('shop_before')).filter((name) => !name.startsWith('system.')),
        ['big', 'invoices', 'invoices.log', 'series'],
      );
      assert.equal(await reader.db('shop_before').collection('big').countDocuments(), 894);
      await assert.rejects(
        owner.db('shop_before').command({ createUser: 'other', pwd: 'known', roles: [] }),
        /not authorized/,
      );
      await assert.rejects(owner.db('config').collection('quorate.restores').findOne(), /not authorized/);
      await admin.keepGrants?.('shop_reader', [], '2');
      await assert.rejects(reader.db('shop_before').collection('big').findOne(), /not authorized/);
      await owner.db('shop_before').dropDatabase();
    },
  );

  await t.test('a cancelled restore leaves nothing', async () => {
    const database = await newDatabase();
    const [before, asked] = [await names(database), restore({ database, replace: true })];
    await asked.interruptAt(/^comparing/);
    assert.equal(await asked.run('discard'), undefined);
    assert.deepEqual(await names(database), before);
  });

  await t.test('the oplog tells what was dropped', async () => {
    const [first, second] = [await newDatabase(), await newDatabase()];
    let beganMs = 0;
    const drops = await dropsDuring(backupDriver, live, async () => {
      await owner.db(first).dropCollection('invoices.log');
      beganMs = Date.now();
      await owner.db(second).dropDatabase();
    });
    assert.deepEqual(dropTexts(drops), [`dropped ${first} invoices.log`, `dropped ${second}`]);
    assert.ok((drops[1]?.beforeMs ?? 0) >= beganMs - 1);
  });
});
