import assert from 'node:assert/strict';
import { join } from 'node:path';
import { freePort } from '../../../services/cli/processes/servers.ts';
import type { App } from '../app.ts';
import { consume, kafkaVersion, toolOf, tools } from '../kafka-tools.ts';
import type { Workplace } from '../workplace.ts';

const [input, output] = ['streams-plaintext-input', 'streams-wordcount-output'];

/** Returns a function that waits until kafka_exporter reports the lag of the word count. */
async function exportLag(place: Workplace): Promise<() => Promise<unknown>> {
  const [binding, address] = [await place.mount('streams-lag-binding'), `127.0.0.1:${await freePort()}`];
  const exporter = place.serve([
    ...[join(place.packages, 'bin/kafka_exporter'), `--web.listen-address=${address}`],
    ...[
      `--kafka.server=${binding.entry('bootstrap-servers')}`,
      '--tls.enabled',
      `--tls.ca-file=${binding.file('ca.crt')}`,
    ],
    ...['--sasl.enabled', '--sasl.mechanism=scram-sha512'],
    ...['username', 'password'].map((key) => `--sasl.${key}=${binding.entry(key)}`),
  ]);
  const metrics = () => fetch(`http://${address}/metrics`).then((response) => response.text(), String);
  return () =>
    place.until('it reports the lag', exporter, async () =>
      (await metrics()).includes('kafka_consumergroup_lag{consumergroup="streams-wordcount"'),
    );
}

/** The word count logs in with its certificate, the producer with SCRAM without TLS, and the consumer with SCRAM and TLS. */
export const app: App = {
  packages: {
    maven: [...tools, `org.apache.kafka:kafka-streams-examples:${kafkaVersion}`],
    go: 'github.com/danielqsj/kafka_exporter@v1.9.0',
  },
  async start(place) {
    const binding = await place.mount('streams-app-binding');
    assert.match(
      await place.run(toolOf(place, binding, 'TopicCommand', '--describe', '--topic', input)),
      /PartitionCount: 1/,
    );
    const properties = `${binding.entry('mtls.properties')}bootstrap.servers=${binding.entry('mtls-bootstrap-servers')}\nstate.dir=state\ncommit.interval.ms=1000\n`;
    place.serve(
      place.java(
        'org.apache.kafka.streams.examples.wordcount.WordCountDemo',
        place.write('streams.properties', properties),
      ),
    );
    const plaintext = `${binding.entry('client.properties')}security.protocol=SASL_PLAINTEXT\n`;
    const producer = place.serve(
      place.java(
        ...['org.apache.kafka.tools.ConsoleProducer', '--topic', input],
        ...['--bootstrap-server', `${binding.entry('host')}:${binding.entry('plaintext-port')}`],
        ...['--command-config', place.write('plaintext.properties', plaintext)],
      ),
    );
    const keys = ['--formatter-property', 'print.key=true', '--formatter-property', 'print.value=false'];
    const counted = consume(
      place,
      binding,
      /^(\w+)$/,
      '--topic',
      output,
      '--group',
      'streams-reader',
      ...keys,
    );
    const reportsLag = await exportLag(place);
    return async (word) => {
      producer.stdin?.write(`${word}\n`);
      const words = await counted(word);
      await reportsLag();
      return words;
    };
  },
};
