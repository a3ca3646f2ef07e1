import jakarta.annotation.Resource;
import jakarta.ejb.EJB;
import jakarta.ejb.Remote;
import jakarta.enterprise.concurrent.ManagedExecutorService;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSContext;
import jakarta.transaction.UserTransaction;
import jakarta.ws.rs.ApplicationPath;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Application;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/** An application that knows nothing of Restante. */
@Path("/")
public class Pages {

  private static final CountDownLatch END_OF_JOB = new CountDownLatch(1);
  private static final AtomicInteger WAITING = new AtomicInteger();

  @EJB private Greeter greeter;
  @Resource private UserTransaction transaction;
  @Resource private ManagedExecutorService executor;

  @Resource(lookup = "java:app/jms/factory")
  private ConnectionFactory factory;

  @ApplicationPath("/")
  public static class Root extends Application {}

  @Remote
  public interface Greeter {
    String greet();
  }

  @GET
  @Path("local")
  public String local() {
    try (JMSContext jms = factory.createContext()) {
      jms.createProducer().send(jms.createQueue("DLQ"), greeter.greet());
      return jms.createConsumer(jms.createQueue("DLQ")).receiveBody(String.class, 60_000);
    }
  }

  @POST
  @Path("upload")
  public String upload(byte[] body) {
    return "stored";
  }

  @GET
  @Path("job")
  public String job() throws Exception {
    transaction.begin();
    WAITING.incrementAndGet();
    try {
      END_OF_JOB.await(70, TimeUnit.SECONDS);
      transaction.commit();
      return "committed";
    } finally {
      END_OF_JOB.countDown();
    }
  }

  /** Occupies a request thread and a thread of the default executor, as long as the job runs. */
  @GET
  @Path("slow")
  public String slow() throws Exception {
    WAITING.incrementAndGet();
    return executor.submit(() -> END_OF_JOB.await(5, TimeUnit.MINUTES)).get() ? "done" : "late";
  }

  @GET
  @Path("waiting")
  public String waiting() {
    return WAITING.toString();
  }
}
