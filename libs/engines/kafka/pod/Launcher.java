import java.lang.management.ManagementFactory;
import java.util.Objects;
import javax.management.JMException;
import javax.management.ObjectName;

/**
 * Runs Kafka, and ends a controlled shutdown that no controller can approve.
 *
 * When all members stop, the last ones have no quorum. Kafka then waits for five minutes, and no setting changes that.
 * SIGKILL would cost a log recovery at the next start. After an interrupt, Kafka goes on with a clean shutdown.
 *
 * The image has no compiler. After a change, run compile-launcher.sh.
 */
public class Launcher extends Thread {
  /** Longer than an election, and than the default broker.session.timeout.ms. */
  private static final int IDLE_SECONDS = 15;

  public static void main(String[] args) throws Exception {
    // The JVM waits for its hooks, so the hook only starts the thread.
    Runtime.getRuntime().addShutdownHook(new Thread(new Launcher()::start));
    Class.forName("kafka.Kafka").getMethod("main", String[].class).invoke(null, (Object) args);
  }

  @Override
  public void run() {
    Object before = null;
    for (int idle = 0; ; ) {
      try {
        sleep(1000);
      } catch (InterruptedException e) {
        return;
      }
      Object now = highWatermark();
      idle = now != null && Objects.equals(now, before) ? idle + 1 : 0;
      before = now;
      if (idle < IDLE_SECONDS) continue;
      for (Thread thread : getAllStackTraces().keySet()) {
        if (!awaitsApproval(thread)) continue;
        System.err.println("No controller quorum: shutting down without its approval");
        thread.interrupt();
        return;
      }
    }
  }

  /** That of the metadata log. A quorum advances it twice a second, even if nothing changes. */
  private static Object highWatermark() {
    try {
      ObjectName raft = new ObjectName("kafka.server:type=raft-metrics");
      return ManagementFactory.getPlatformMBeanServer().getAttribute(raft, "high-watermark");
    } catch (JMException e) {
      return null;
    }
  }

  /** It is the only timed wait for a future in that method. An interrupt anywhere else could abort a flush. */
  private static boolean awaitsApproval(Thread thread) {
    StackTraceElement[] stack = thread.getStackTrace();
    for (int i = 2; i < stack.length; i++)
      if (stack[i].toString().contains("kafka.server.BrokerServer.shutdown("))
        return stack[i - 2].getMethodName().equals("timedGet");
    return false;
  }
}
