package io.restante.bench.wide;

import io.restante.bench.Servers;
import io.restante.client.RestanteClient;
import io.restante.client.json.JsonObject;
import io.restante.server.WildFlyServer;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.stream.Stream;

/** A build of Restante under test: its running servers, and its {@code restantectl}. */
final class MeasuredBuild implements AutoCloseable {
  private final String name;
  private final Servers servers;
  private final Path ctl;
  private final CostMeter meter;
  private final JsonObject administrator;
  private URI application;

  private MeasuredBuild(String name, Servers servers, Path ctl) {
    this.name = name;
    this.servers = servers;
    this.ctl = ctl;
    this.meter = new CostMeter(servers);
    Stream.of("queue:consume", "protected:read", "protected:write")
        .forEach(capability -> servers.grant("*", capability));
    try (RestanteClient client = servers.client()) {
      administrator = client.principals().whoami();
    }
  }

  static MeasuredBuild current(Path directory) {
    return new MeasuredBuild(
        "this build",
        new Servers(directory.resolve("servers"), MeasuredBuild::configured),
        inCheckout("ctl/target/restantectl.jar"));
  }

  /** Starts the build in {@code bench.earlier}, or returns null if the property is empty. */
  static MeasuredBuild earlier(Path directory) {
    String ear = System.getProperty("bench.earlier", "");
    return ear.isEmpty()
        ? null
        : new MeasuredBuild(
            "the earlier build",
            Servers.earlier(directory, MeasuredBuild::configured),
            Path.of(ear).resolveSibling("restantectl.jar"));
  }

  private static WildFlyServer.Builder configured(WildFlyServer.Builder node) {
    return node.alsoConfiguredBy("93-default-jms").property("restante.mcp", "write");
  }

  static Path inCheckout(String path) {
    return Path.of(System.getProperty("bench.checkout"), path);
  }

  String name() {
    return name;
  }

  Servers servers() {
    return servers;
  }

  Path ctl() {
    return ctl;
  }

  CostMeter meter() {
    return meter;
  }

  /** Returns a field of the administrator's {@code whoami}. */
  String administrator(String field) {
    return administrator.text(field);
  }

  /** Release N has the version {@code 0.N.0}. */
  boolean has(WideCase wanted) {
    return Integer.parseInt(administrator("version").split("\\.", -1)[1]) >= wanted.release();
  }

  /** Returns the address of the benchmark's application, which the first call deploys. */
  URI application() {
    if (application == null) {
      application = ServerCases.deployOn(servers.wildFly());
    }
    return application;
  }

  @Override
  public void close() throws IOException, SQLException {
    try {
      meter.close();
    } finally {
      servers.close();
    }
  }
}
