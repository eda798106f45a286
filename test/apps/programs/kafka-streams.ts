import assert from 'node:assert/strict';
import { join } from 'node:path';
import type { App } from '../app.ts';
import { consume, kafkaVersion, toolOf, tools } from '../kafka-tools.ts';

const [input, output] = ['streams-plaintext-input', 'streams-wordcount-output'];

/** The word count logs in with its certificate, the producer with SCRAM without TLS, and the consumer with SCRAM and TLS. */
export const app: App = {
  packages: {
    maven: [...tools, `org.apache.kafka:kafka-streams-examples:${kafkaVersion}`],
    pip: ['confluent-kafka==2.16.2'],
  },
  async start(place) {
    const binding = await place.mount('streams-app-binding');
    assert.match(
      await place.run(toolOf(place, binding, 'TopicCommand', '--describe', '--topic', input)),
      /PartitionCount: 1/,
    );
    const listTopics = join(import.meta.dirname, 'librdkafka_topics.py');
    assert.match(await place.run([place.python, '-P', listTopics, binding.folder]), RegExp(input));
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
    const monitor = await place.mount('streams-lag-binding');
    const lag = toolOf(
      place,
      monitor,
      'consumer.group.ConsumerGroupCommand',
      '--describe',
      '--group',
      'streams-wordcount',
    );
    return async (word) => {
      producer.stdin?.write(`${word}\n`);
      const words = await counted(word);
      assert.match(await place.run(lag), RegExp(`LAG.*${input}`, 's'));
      return words;
    };
  },
};
