package io.restante.test.harness;

import io.restante.server.WildFlyServer;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import javax.security.auth.callback.Callback;
import javax.security.auth.callback.NameCallback;
import javax.security.auth.callback.PasswordCallback;
import org.jboss.as.controller.client.ModelControllerClient;
import org.jboss.as.controller.client.ModelControllerClientConfiguration;
import org.jboss.dmr.ModelNode;
import org.jboss.shrinkwrap.api.Archive;
import org.jboss.shrinkwrap.api.exporter.ZipExporter;

/** WildFly's management interface, with the operations of the console and the CLI. */
public final class Management implements AutoCloseable {

  /** The default of five seconds is too short for a server under load. */
  private static final int CONNECT_LIMIT_MILLIS = 60_000;

  private final WildFlyServer server;
  private ModelControllerClient client;

  Management(WildFlyServer server) {
    this.server = server;
  }

  /** Returns an operation for an address such as {@code ("subsystem", "datasources")}. */
  public static ModelNode operation(String name, String... address) {
    ModelNode operation = new ModelNode();
    operation.get("operation").set(name);
    ModelNode path = operation.get("address").setEmptyList();
    for (Iterator<String> parts = Arrays.asList(address).iterator(); parts.hasNext(); ) {
      path.add(parts.next(), parts.next());
    }
    return operation;
  }

  /** Returns an operation for a resource of Artemis, such as a {@code jms-queue}. */
  public static ModelNode onArtemis(String name, String type, String resource) {
    return operation(name, "subsystem", "messaging-activemq", "server", "default", type, resource);
  }

  /**
   * Executes an operation and returns its result. If it fails, the error has the server's response.
   */
  public ModelNode execute(ModelNode operation) {
    ModelNode answer = answer(operation);
    if (!answer.get("outcome").asString().equals("success")) {
      // The operation itself may have all bytes of an archive.
      throw new AssertionError(
          operation.get("operation") + " at " + operation.get("address") + " answered " + answer);
    }
    return answer.get("result");
  }

  /** Executes an operation and returns the whole response, also if it failed. */
  public ModelNode answer(ModelNode operation) {
    try {
      return client().execute(operation);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Deploys an archive under its name. It stays until it is removed. */
  public void deploy(Archive<?> archive) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    archive.as(ZipExporter.class).exportTo(bytes);
    ModelNode add = operation("add", "deployment", archive.getName());
    add.get("content").add().get("bytes").set(bytes.toByteArray());
    add.get("enabled").set(true);
    execute(add);
  }

  /** Stops and removes a deployment. */
  public void remove(String deployment) {
    execute(operation("undeploy", "deployment", deployment));
    execute(operation("remove", "deployment", deployment));
  }

  /** Returns true if there is a resource at the address. */
  public boolean exists(String... address) {
    return answer(operation("read-resource", address)).get("outcome").asString().equals("success");
  }

  /** Pauses or resumes a JMS queue, so that its outbox events stay unfinished. */
  public void switchJmsQueue(String name, String queue) {
    execute(onArtemis(name, "jms-queue", queue));
  }

  /** Returns the names in a thread dump. */
  public List<String> threadNames() {
    ModelNode dump =
        operation("dump-all-threads", "core-service", "platform-mbean", "type", "threading");
    dump.get("locked-monitors").set(false);
    dump.get("locked-synchronizers").set(false);
    return execute(dump).asList().stream()
        .map(thread -> thread.get("thread-name").asString())
        .toList();
  }

  @Override
  public synchronized void close() {
    if (client != null) {
      try {
        client.close();
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
  }

  private synchronized ModelControllerClient client() {
    if (client == null) {
      client =
          ModelControllerClient.Factory.create(
              new ModelControllerClientConfiguration.Builder()
                  .setHostName(InetAddress.getLoopbackAddress().getHostAddress())
                  .setPort(server.managementPort())
                  .setHandler(this::authenticate)
                  .setConnectionTimeout(CONNECT_LIMIT_MILLIS)
                  .build());
    }
    return client;
  }

  private void authenticate(Callback... callbacks) {
    for (Callback callback : callbacks) {
      if (callback instanceof NameCallback name) {
        name.setName(server.consoleUser());
      } else if (callback instanceof PasswordCallback password) {
        password.setPassword(server.consolePassword().toCharArray());
      }
    }
  }
}
