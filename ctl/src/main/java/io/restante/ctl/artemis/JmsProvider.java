package io.restante.ctl.artemis;

/** The provider behind the resource adapter that a bean or a definition names. */
enum JmsProvider {
  UNNAMED,
  RESTANTE,
  ARTEMIS,
  OTHER;

  static JmsProvider of(String adapter, ServerConfiguration server) {
    if (adapter.isEmpty()) {
      return UNNAMED;
    }
    if (adapter.matches("restante([.]rar)?")) {
      return RESTANTE;
    }
    // A deployed adapter need not be in the configuration.
    boolean isDeployed =
        adapter.contains("#") || (adapter.endsWith(".rar") && !adapter.equals("activemq-ra.rar"));
    return isDeployed || server.isOfOtherBroker(adapter) ? OTHER : ARTEMIS;
  }
}
