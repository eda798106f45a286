import io.lettuce.core.RedisClient;
import io.lettuce.core.RedisURI;
import io.lettuce.core.codec.StringCodec;
import io.lettuce.core.masterreplica.MasterReplica;
import java.util.Scanner;
import java.util.Set;
import java.util.function.Function;
import redis.clients.jedis.JedisSentinelPool;

/** Stores each line through the Sentinel client of Jedis or of Lettuce. */
public class SentinelRecords {
  static final String HOST = System.getenv("SENTINEL");
  static final String MASTER = System.getenv("MASTER");
  static final String PASSWORD = System.getenv("PASSWORD");

  static Function<String, Set<String>> jedis() {
    var pool = new JedisSentinelPool(MASTER, Set.of(HOST + ":26379"), PASSWORD, PASSWORD);
    return record -> {
      try (var jedis = pool.getResource()) {
        jedis.sadd("jedis", record);
        return jedis.smembers("jedis");
      }
    };
  }

  static Function<String, Set<String>> lettuce() {
    var uri = RedisURI.builder().withSentinel(HOST, 26379, PASSWORD).withSentinelMasterId(MASTER).withPassword(PASSWORD);
    var commands = MasterReplica.connect(RedisClient.create(), StringCodec.UTF8, uri.build()).sync();
    return record -> {
      commands.sadd("lettuce", record);
      return commands.smembers("lettuce");
    };
  }

  public static void main(String[] args) {
    var store = args[0].equals("jedis") ? jedis() : lettuce();
    for (var input = new Scanner(System.in); input.hasNextLine(); ) {
      try {
        System.out.println("records: " + String.join(" ", store.apply(input.nextLine())));
      } catch (RuntimeException error) {
        System.out.println("error: " + error);
      }
    }
  }
}
