import { entry, errorsOf } from '../../sdk/internal/plan.ts';

export const { make: kafkaError, is: isKafkaError } = errorsOf({
  KAFKA_UNREACHABLE: entry(
    true,
    'the Kafka server is unreachable',
    'Check that the member is running and its ports are reachable. Quorate retries.',
  ),
  KAFKA_TOPICS_COLLIDE: entry(
    false,
    'a backup could not be restored, because two topics differ only in "." and "_"',
    'Move the messages of one of the two topics to a topic with another name, and delete the old topic.',
  ),
  KAFKA_REFUSED: entry(true, 'the Kafka server refused the request', "See Kafka's message. Quorate retries."),
});
