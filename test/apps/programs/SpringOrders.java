import java.util.Scanner;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.jdbc.core.JdbcTemplate;

/** Stores each line as an order. Spring Cloud Bindings configures the data source. */
@EnableAutoConfiguration
public class SpringOrders {
  public static void main(String[] args) {
    var jdbc = SpringApplication.run(SpringOrders.class, args).getBean(JdbcTemplate.class);
    for (var input = new Scanner(System.in); input.hasNextLine(); ) {
      try {
        jdbc.update("INSERT INTO orders VALUES (?) ON CONFLICT DO NOTHING", input.nextLine());
        System.out.println("records: " + String.join(" ", jdbc.queryForList("TABLE listed", String.class)));
      } catch (RuntimeException error) {
        System.out.println("error: " + error);
      }
    }
  }
}
