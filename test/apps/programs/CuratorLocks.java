import java.util.Scanner;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.framework.recipes.locks.InterProcessMutex;
import org.apache.curator.retry.ExponentialBackoffRetry;

/** Stores each line under a distributed lock. */
public class CuratorLocks {
  public static void main(String[] args) {
    var client = CuratorFrameworkFactory.newClient(args[0], new ExponentialBackoffRetry(1000, 3));
    client.start();
    var lock = new InterProcessMutex(client, "/lock");
    for (var input = new Scanner(System.in); input.hasNextLine(); ) {
      try {
        var path = "/records/" + input.nextLine();
        lock.acquire();
        try {
          client.create().orSetData().creatingParentsIfNeeded().forPath(path);
        } finally {
          lock.release();
        }
        System.out.println("records: " + String.join(" ", client.getChildren().forPath("/records")));
      } catch (Exception error) {
        System.out.println("error: " + error);
      }
    }
  }
}
