import java.time.Duration;
import java.util.*;
import org.apache.kafka.clients.consumer.*;
import org.apache.kafka.clients.producer.*;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.*;

/** By Kafka's own client. `read ADDRESS` prints the topic `events`. `write ADDRESS` fills it first. */
class KafkaJudge {
  static final TopicPartition events = new TopicPartition("events", 0);

  static void write(String address, String codec) {
    Map<String, Object> config = Map.of("bootstrap.servers", address, "compression.type", codec, "transactional.id", "writer", "max.block.ms", 300000);
    try (var producer = new KafkaProducer<>(config, new ByteArraySerializer(), new ByteArraySerializer())) {
      producer.initTransactions();
      byte[][] values = {null, {}, {0, -1, 10}};
      for (boolean commits : List.of(false, true)) {
        producer.beginTransaction();
        for (byte[] key : values)
          for (byte[] value : values) {
            var record = new ProducerRecord<>(events.topic(), 0, key, value);
            record.headers().add("", key).add("", value).add("same", key).add("same", value);
            producer.send(record);
          }
        producer.flush();
        if (commits) producer.commitTransaction();
        else producer.abortTransaction();
      }
    }
  }

  public static void main(String[] args) {
    Map<String, Object> config = Map.of("bootstrap.servers", args[1], "group.id", "billing", "enable.auto.commit", false, "isolation.level", "read_committed");
    try (var consumer = new KafkaConsumer<>(config, new ByteArrayDeserializer(), new ByteArrayDeserializer())) {
      consumer.assign(List.of(events));
      if (args[0].equals("write")) {
        for (String codec : List.of("none", "gzip", "snappy", "lz4", "zstd")) write(args[1], codec);
        consumer.commitSync(Map.of(events, new OffsetAndMetadata(33, "note")));
      }
      long committed = consumer.position(events), end = consumer.endOffsets(List.of(events)).get(events);
      consumer.seekToBeginning(List.of(events));
      while (consumer.position(events) < end)
        for (var each : consumer.poll(Duration.ofSeconds(1)))
          System.out.println(Arrays.deepToString(new Object[] {"record", each.offset() < committed, each.timestamp(), each.key(), each.value(), each.headers().toArray()}));
    }
  }
}
