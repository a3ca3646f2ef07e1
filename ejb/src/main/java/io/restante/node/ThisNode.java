package io.restante.node;

import io.restante.engine.prepared.PreparedCommit;
import io.restante.engine.resource.HolderStore;
import io.restante.platform.config.SettingsReader;
import io.restante.platform.keys.Sha256;
import io.restante.platform.server.ServerMember;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.Optional;
import java.util.UUID;
import org.jboss.logging.Logger;

/** The name of this node and the build of Restante that it runs. */
@ApplicationScoped
public class ThisNode {
  private static final Logger LOG = Logger.getLogger(ThisNode.class);
  private static final Optional<String> COMMIT = readCommit();

  private final String instance = UUID.randomUUID().toString();
  private NodeName name;
  private String identifier;

  /** For the container. */
  protected ThisNode() {}

  @Inject
  public ThisNode(SettingsReader settings) {
    identifier = readIdentifier();
    name = NodeName.read(settings, System.getProperties(), identifier);
    name.warning().ifPresent(LOG::warn);
  }

  public String name() {
    return name.value();
  }

  /** Returns the node identifier of the server's transaction manager. */
  String identifier() {
    return identifier;
  }

  /** Returns the setting with which an administrator gives this node another name. */
  public String nameSetting() {
    return name.setting();
  }

  /** Returns an id that is new at each start. */
  public String instance() {
    return instance;
  }

  /** Returns this run. Two servers with one name, by mistake, still differ in host or directory. */
  HolderStore.NodeRun run() {
    String server =
        String.join(
            " ",
            name(),
            System.getProperty("jboss.qualified.host.name"),
            System.getProperty("jboss.server.data.dir"));
    return new HolderStore.NodeRun(Sha256.of(server), name(), instance);
  }

  /** Returns the process of this server. Unlike the instance, it outlives a deployment. */
  public PreparedCommit.ServerProcess process() {
    return new PreparedCommit.ServerProcess(
        HexFormat.of().formatHex(run().server()),
        Long.toString(ManagementFactory.getRuntimeMXBean().getStartTime()));
  }

  /** Returns the version in the manifest. */
  public String version() {
    return Optional.ofNullable(ThisNode.class.getPackage().getImplementationVersion())
        .orElse("unknown");
  }

  /** Returns the commit of the build, unless its sources did not name one. */
  public Optional<String> commit() {
    return COMMIT;
  }

  private static String readIdentifier() {
    try {
      return (String) ServerMember.NODE_IDENTIFIER.callStatic();
    } catch (ReflectiveOperationException missing) {
      throw new IllegalStateException(
          "This server does not show its node identifier. Use a tested version of WildFly.",
          missing);
    }
  }

  /** The module {@code build-info} puts the resource into the EAR. */
  private static Optional<String> readCommit() {
    try (InputStream resource = ThisNode.class.getResourceAsStream("/META-INF/restante-commit")) {
      return resource == null
          ? Optional.empty()
          : Optional.of(new String(resource.readAllBytes(), StandardCharsets.US_ASCII))
              .filter(commit -> !commit.isEmpty());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
