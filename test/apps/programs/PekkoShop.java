import com.sun.net.httpserver.HttpServer;
import java.net.InetSocketAddress;
import java.time.Duration;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.cluster.Cluster;
import org.apache.pekko.cluster.ddata.DistributedData;
import org.apache.pekko.cluster.ddata.GSet;
import org.apache.pekko.cluster.ddata.GSetKey;
import org.apache.pekko.cluster.ddata.Replicator;
import org.apache.pekko.pattern.Patterns;

/** A cluster member that adds each requested path to a replicated set, and answers with the set. */
public class PekkoShop {
  public static void main(String[] args) throws Exception {
    var system = ActorSystem.create("shop");
    var replicator = DistributedData.get(system).replicator();
    var key = GSetKey.<String>create("records");
    var limit = Duration.ofSeconds(10);
    var server = HttpServer.create(new InetSocketAddress(8080), 0);
    server.createContext("/", exchange -> {
      var record = exchange.getRequestURI().getPath().substring(1);
      var text = "up";
      if (!record.isEmpty()) {
        var update = new Replicator.Update<>(key, GSet.<String>create(), new Replicator.WriteAll(limit), set -> set.add(record));
        Patterns.ask(replicator, update, limit).toCompletableFuture().join();
        var answer = Patterns.ask(replicator, new Replicator.Get<>(key, new Replicator.ReadAll(limit)), limit).toCompletableFuture().join();
        text = String.join(" ", ((Replicator.GetSuccess<?>) answer).get(key).getElements());
      }
      exchange.sendResponseHeaders(200, text.length());
      exchange.getResponseBody().write(text.getBytes());
      exchange.close();
    });
    Cluster.get(system).registerOnMemberUp(server::start);
  }
}
