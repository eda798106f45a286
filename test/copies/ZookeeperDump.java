import java.util.Arrays;
import java.util.TreeSet;
import org.apache.zookeeper.ZKUtil;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.Stat;

/** Prints a subtree by ZooKeeper's own client. Arguments: the host, the superuser's password and the path. */
class ZookeeperDump {
  public static void main(String[] args) throws Exception {
    try (ZooKeeper client = new ZooKeeper(args[0], 30000, event -> {})) {
      client.addAuthInfo("digest", ("super:" + args[1]).getBytes());
      for (String path : new TreeSet<>(ZKUtil.listSubTreeBFS(client, args[2]))) {
        Stat stat = new Stat();
        String data = Arrays.toString(client.getData(path, false, stat));
        System.out.println((path + data + client.getACL(path, stat) + stat).replace("\n", ""));
      }
    }
  }
}
