package io.restante.test.harness;

/**
 * A node whose default for Jakarta Messaging is Restante. The classes that are annotated with
 * {@link OnJmsServer} share it, one after another.
 */
public final class JmsServer {
  private static final SharedServer SERVER = new SharedServer(JmsServer::start);

  private JmsServer() {}

  /** Returns the server. Starts the processes that do not run, and waits until it is ready. */
  public static OwnServer running() {
    return SERVER.running();
  }

  private static OwnServer start() {
    return OwnServer.builder()
        .script("93-default-jms")
        // So the beans have eight slots together.
        .environment("RESTANTE_DB_POOL_MAX", "16")
        .environment("RESTANTE_PUSH_ALLOWED_HOSTS", "127.0.0.1")
        // Soft references would keep the class loaders of earlier deployments.
        .environment("JDK_JAVA_OPTIONS", "-XX:SoftRefLRUPolicyMSPerMB=0")
        .start();
  }

  static void stop() {
    SERVER.stop();
  }
}
