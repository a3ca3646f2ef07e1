package io.restante.test.start;

import static io.restante.test.harness.Management.operation;

import io.restante.test.harness.Management;
import io.restante.test.harness.OwnServer;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Map;
import org.jboss.dmr.ModelNode;

/**
 * The EAR of a running server, which tests deploy again with other settings. This has the effect of
 * a restart in a fraction of its time. The settings are system properties, which have precedence
 * over environment variables.
 */
public final class Redeployment implements AutoCloseable {

  private static final String[] EAR = {"deployment", "restante.ear"};

  private final Path log;
  private final Management management;

  private Redeployment(OwnServer own, int node) {
    this.log = own.node(node).serverLog();
    this.management = own.management(node);
    management.execute(operation("undeploy", EAR));
  }

  /** Undeploys the EAR until this object is closed. */
  public static Redeployment on(OwnServer own) {
    return on(own, 0);
  }

  public static Redeployment on(OwnServer own, int node) {
    return new Redeployment(own, node);
  }

  /**
   * The result of an attempt to deploy the EAR.
   *
   * @param log the log of the server during the attempt
   */
  public record Attempt(boolean deployed, String log) {}

  /** Tries to deploy the EAR with these settings. Then undeploys it and removes the settings. */
  public Attempt with(Map<String, String> settings) {
    return with(settings, () -> {});
  }

  /**
   * Tries to deploy the EAR with these settings, and runs an action while it is deployed. Then
   * undeploys it and removes the settings.
   */
  public Attempt with(Map<String, String> settings, Runnable whileDeployed) {
    long from = log.toFile().length();
    settings.forEach(this::set);
    try {
      ModelNode answer = management.answer(operation("deploy", EAR));
      boolean deployed = answer.get("outcome").asString().equals("success");
      if (deployed) {
        whileDeployed.run();
      }
      return new Attempt(deployed, read(log, from));
    } finally {
      management.execute(operation("undeploy", EAR));
      settings.keySet().forEach(this::unset);
    }
  }

  /** Deploys the EAR with its original settings. */
  @Override
  public void close() {
    management.execute(operation("deploy", EAR));
    management.close();
  }

  private void set(String key, String value) {
    ModelNode add = operation("add", "system-property", key);
    add.get("value").set(value);
    management.execute(add);
  }

  private void unset(String key) {
    management.execute(operation("remove", "system-property", key));
  }

  private static String read(Path log, long from) {
    try (RandomAccessFile file = new RandomAccessFile(log.toFile(), "r")) {
      byte[] bytes = new byte[(int) (file.length() - from)];
      file.seek(from);
      file.readFully(bytes);
      return new String(bytes, StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
