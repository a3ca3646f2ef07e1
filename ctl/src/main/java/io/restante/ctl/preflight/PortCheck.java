package io.restante.ctl.preflight;

import io.restante.ctl.terminal.Failure;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;

/** Opens the ports of a node for a moment. */
public final class PortCheck {
  private static final String CHECK = "port";
  private static final String LOOPBACK = "127.0.0.1";

  private final Variables variables;
  private final Findings findings;

  public PortCheck(Variables variables, Findings findings) {
    this.variables = variables;
    this.findings = findings;
  }

  /** Holds all ports at once, so that two variables with the same port fail too. */
  public void run() {
    String address = variables.get("RESTANTE_BIND_ADDRESS", LOOPBACK);
    String plainAddress =
        variables.get(
            "RESTANTE_HTTP_ADDRESS", variables.has("RESTANTE_TLS_KEYSTORE") ? LOOPBACK : address);
    try (ServerSocket http = new ServerSocket();
        ServerSocket https = new ServerSocket();
        ServerSocket management = new ServerSocket();
        ServerSocket metrics = new ServerSocket();
        ServerSocket amqp = new ServerSocket();
        ServerSocket amqps = new ServerSocket()) {
      bind(http, plainAddress, "RESTANTE_HTTP_PORT", "8080");
      bind(https, address, "RESTANTE_HTTPS_PORT", "8443");
      bind(
          management,
          variables.get("RESTANTE_MANAGEMENT_ADDRESS", LOOPBACK),
          "RESTANTE_MANAGEMENT_PORT",
          "9990");
      if (variables.has("RESTANTE_METRICS_PORT")) {
        bind(
            metrics,
            variables.get("RESTANTE_METRICS_ADDRESS", address),
            "RESTANTE_METRICS_PORT",
            "");
      }
      bindAmqp(amqp, plainAddress, "RESTANTE_AMQP_PORT");
      bindAmqp(amqps, address, "RESTANTE_AMQP_TLS_PORT");
    } catch (IOException e) {
      findings.fail(CHECK, "This user cannot open a socket: " + Failure.reason(e) + ".");
    }
  }

  /** A port of AMQP is off unless its variable has a number above 0. */
  private void bindAmqp(ServerSocket socket, String usualAddress, String variable) {
    if (!variables.get(variable, "0").strip().equals("0")) {
      bind(socket, variables.get("RESTANTE_AMQP_ADDRESS", usualAddress), variable, "0");
    }
  }

  private void bind(ServerSocket socket, String address, String variable, String usual) {
    String port = variables.get(variable, usual).strip();
    if (!port.matches("[1-9]\\d{0,4}") || Integer.parseInt(port) > 0xFFFF) {
      findings.fail(CHECK, variable + " must be 1 to 65535.");
      return;
    }
    String place = "Port " + port + " of " + address.strip();
    try {
      socket.bind(new InetSocketAddress(address.strip(), Integer.parseInt(port)));
      findings.ok(CHECK, place + " is free.");
    } catch (IOException e) {
      findings.fail(
          CHECK,
          ("%s cannot be opened: %s. Check the address, stop the"
                  + " program that has the port, or set %s.")
              .formatted(place, Failure.reason(e), variable));
    }
  }
}
