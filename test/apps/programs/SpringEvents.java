import com.datastax.oss.driver.api.core.CqlSession;
import java.util.Scanner;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.data.cassandra.core.cql.CqlTemplate;

/** Creates its keyspace, and stores each line there. */
@EnableAutoConfiguration
public class SpringEvents {
  public static void main(String[] args) {
    var cql = new CqlTemplate(SpringApplication.run(SpringEvents.class, args).getBean(CqlSession.class));
    cql.execute("CREATE KEYSPACE IF NOT EXISTS shop_events WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3}");
    cql.execute("CREATE TABLE IF NOT EXISTS shop_events.events (name text PRIMARY KEY)");
    for (var input = new Scanner(System.in); input.hasNextLine(); ) {
      try {
        cql.execute("INSERT INTO shop_events.events (name) VALUES (?)", input.nextLine());
        System.out.println("records: " + String.join(" ", cql.queryForList("SELECT name FROM shop_events.events", String.class)));
      } catch (RuntimeException error) {
        System.out.println("error: " + error);
      }
    }
  }
}
