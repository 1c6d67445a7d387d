// ActiveMQ with KahaDB, which syncs each message. The journal is small, so that a short run rolls it over.
import java.io.File;
import org.apache.activemq.broker.BrokerService;
import org.apache.activemq.store.kahadb.KahaDBPersistenceAdapter;

public class Broker {
  public static void main(String[] arguments) throws Exception {
    KahaDBPersistenceAdapter store = new KahaDBPersistenceAdapter();
    store.setDirectory(new File("kahadb"));
    store.setJournalMaxFileLength(64 * 1024);
    store.setCheckpointInterval(500);
    store.setCleanupInterval(1000);
    BrokerService broker = new BrokerService();
    broker.setUseJmx(false);
    broker.setAdvisorySupport(false);
    broker.setPersistenceAdapter(store);
    broker.addConnector("stomp://0.0.0.0:61613");
    broker.start();
    broker.waitUntilStopped();
    System.exit(1);
  }
}
