import { freePort } from '../../../services/cli/processes/servers.ts';
import type { App } from '../app.ts';
import { consume, kafkaVersion, tools } from '../kafka-tools.ts';

const insert =
  'import os, sys, psycopg; psycopg.connect(os.environ["URI"], autocommit=True).execute("INSERT INTO records VALUES (%s) ON CONFLICT DO NOTHING", sys.argv[1:])';

export const app: App = {
  packages: {
    maven: [
      ...tools,
      `org.apache.kafka:connect-runtime:${kafkaVersion}`,
      'io.debezium:debezium-connector-postgres:3.8.0.Final',
    ],
    pip: ['psycopg[binary]==3.3.11'],
  },
  async start(place) {
    const [shop, reader] = [await place.mount('cdc-app-binding'), await place.mount('cdc-reader-binding')];
    const [kafka, port] = [await place.mount('cdc-connect-binding'), await freePort()];
    const client = kafka.entry('client.properties');
    const worker = [
      ...[
        client,
        client.replace(/^(?=.)/gm, 'producer.'),
        `bootstrap.servers=${kafka.entry('bootstrap-servers')}`,
      ],
      ...['group.id=cdc-connect', `listeners=http://127.0.0.1:${port}`, 'plugin.discovery=service_load'],
      ...['key', 'value'].map((part) => `${part}.converter=org.apache.kafka.connect.json.JsonConverter`),
      ...['config', 'offset', 'status'].map((part) => `${part}.storage.topic=cdc-connect-${part}`),
      ...['offset.storage.partitions=1', 'status.storage.partitions=1', 'offset.flush.interval.ms=1000'],
    ];
    const connect = place.serve(
      place.java(
        'org.apache.kafka.connect.cli.ConnectDistributed',
        place.write('worker.properties', worker.join('\n')),
      ),
    );
    const config = {
      'connector.class': 'io.debezium.connector.postgresql.PostgresConnector',
      ...{ 'database.hostname': reader.entry('host'), 'database.dbname': reader.entry('database') },
      ...{ 'database.user': reader.entry('username'), 'database.password': reader.entry('password') },
      ...{ 'database.sslmode': 'verify-full', 'database.sslrootcert': reader.file('ca.crt') },
      ...{ 'plugin.name': 'pgoutput', 'publication.autocreate.mode': 'filtered', 'slot.failover': true },
      ...{
        'topic.prefix': 'cdc',
        'topic.creation.default.replication.factor': 3,
        'topic.creation.default.partitions': 1,
      },
    };
    const request = {
      method: 'PUT',
      headers: { 'content-type': 'application/json' },
      body: JSON.stringify(config),
    };
    await place.until('it takes the connector', connect, async () => {
      const response = await fetch(`http://127.0.0.1:${port}/connectors/shop/config`, request).catch(
        () => undefined,
      );
      if (response?.status === 400) throw new Error(await response.text());
      return response?.ok;
    });
    const captured = consume(
      place,
      kafka,
      /"after":\{"name":"(\w+)"/,
      '--topic',
      'cdc.public.records',
      '--group',
      'cdc-reader',
    );
    return async (record) => {
      await place.run([place.python, '-c', insert, record], {
        URI: shop.entry('libpq-uri'),
        PGSSLROOTCERT: shop.file('ca.crt'),
      });
      return captured(record);
    };
  },
};
