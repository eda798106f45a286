import com.zaxxer.hikari.HikariDataSource;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.security.KeyStore;
import java.security.cert.CertificateFactory;
import java.nio.file.Files;
import java.sql.SQLException;

/** Spring Boot's pool with its defaults. It prints as test/explore/clients/defaults/main.ts does. */
public class Hikari {
  static String key(String name) {
    return System.getenv("BINDING_" + name);
  }

  static void trustCa() throws Exception {
    var store = KeyStore.getInstance("JKS");
    store.load(null, null);
    var pem = new ByteArrayInputStream(key("ca_crt").getBytes());
    store.setCertificateEntry("ca", CertificateFactory.getInstance("X.509").generateCertificate(pem));
    var file = Files.createTempFile("ca", ".jks");
    file.toFile().deleteOnExit();
    try (var out = Files.newOutputStream(file)) {
      store.store(out, new char[0]);
    }
    System.setProperty("javax.net.ssl.trustStore", file.toString());
  }

  static void endWithInput() {
    try {
      System.in.read();
    } catch (IOException closed) {
      // That is its end too.
    }
    System.exit(0);
  }

  public static void main(String[] args) throws Exception {
    new Thread(Hikari::endWithInput).start();
    trustCa();
    var pool = new HikariDataSource();
    pool.setJdbcUrl(args.length > 0 ? key("jdbc_uri") : key("jdbc_uri").split("\\?")[0]);
    if (args.length > 0) {
      pool.setValidationTimeout(250);
      pool.setConnectionTestQuery("SELECT 1");
    }
    pool.setUsername(key("username"));
    pool.setPassword(key("password"));
    pool.addDataSourceProperty("sslfactory", "org.postgresql.ssl.DefaultJavaSSLFactory");
    var table = key("type").equals("mysql") ? "explore.entries" : "explore";
    System.out.println("pool-0 started");
    for (long since = System.currentTimeMillis(); ; Thread.sleep(100)) {
      try (var connection = pool.getConnection(); var statement = connection.createStatement()) {
        statement.execute("INSERT INTO " + table + " VALUES ('load-" + System.nanoTime() + "', 'x')");
        System.out.println("pool-0 ok " + (System.currentTimeMillis() - since));
        since = System.currentTimeMillis() + 100;
      } catch (SQLException | RuntimeException error) {
        System.out.println("pool-0 error " + error.toString().replace('\n', ' '));
      }
    }
  }
}
