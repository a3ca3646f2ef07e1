import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSContext;
import java.util.Properties;
import java.util.concurrent.Callable;
import javax.naming.Context;
import javax.naming.InitialContext;

/** Calls a bean and uses queues from outside the server. Prints a line for each result. */
public class RemoteClient {

  public static void main(String[] arguments) throws Exception {
    Properties settings = new Properties();
    settings.put(Context.INITIAL_CONTEXT_FACTORY, "org.wildfly.naming.client.WildFlyInitialContextFactory");
    settings.put(Context.PROVIDER_URL, "remote+http://127.0.0.1:" + arguments[0]);
    settings.put(Context.SECURITY_PRINCIPAL, "ann");
    settings.put(Context.SECURITY_CREDENTIALS, "Secret-17");
    Context names = new InitialContext(settings);
    report("ejb", () -> ((Pages.Greeter) names.lookup("neighbour/Greeting!Pages$Greeter")).greet());
    report("jms", () -> useQueues((ConnectionFactory) names.lookup("jms/RemoteConnectionFactory")));
    System.exit(0);
  }

  private static String useQueues(ConnectionFactory factory) {
    try (JMSContext jms = factory.createContext("ann", "Secret-17")) {
      report("write", () -> jms.createProducer().send(jms.createQueue("restante.redrive"), "text"));
      report("read", () -> jms.createConsumer(jms.createQueue("restante.dlq.queue")));
      jms.createProducer().send(jms.createQueue("ExpiryQueue"), "news");
      return jms.createConsumer(jms.createQueue("ExpiryQueue")).receiveBody(String.class, 60_000);
    }
  }

  private static void report(String name, Callable<Object> step) {
    try {
      System.out.println("> " + name + " " + step.call());
    } catch (Exception refusal) {
      System.out.println("> " + name + " refused");
    }
  }
}
