package io.restante.platform.server;

/** The features of Restante that need internals of the server. */
enum ServerFeature {
  TRANSACTIONS("Applications on this server cannot use Restante in their transactions."),
  DATASOURCES(
      "Only RestanteDS can commit together with messages, and MDBs do not pause in an outage of their database."),
  POOL_FLUSHES("The dead connections of a datasource without validation are not flushed."),
  FAST_COMMITS("Commits on the datasources of applications need an additional query."),
  TIMER_WATCHDOG("Urgent tasks wait while the EJB timers are late."),
  HTTP2_PINGS("Idle event streams over HTTP/2 end after the read-timeout of their listener."),
  ARTEMIS(
      "Messages that wait in Artemis cause no finding, and cannot be moved. The selector of a queue definition is not noticed, and neither is a send to Artemis for a queue that has moved."),
  PROCESS_STATE(
      "Long polls, streams and AMQP miss a suspension, and applications do not wait for the start of Restante.");

  private final String loss;

  ServerFeature(String loss) {
    this.loss = loss;
  }

  String warning(String missing) {
    return "This server lacks the internals %s. %s Use a tested version of WildFly."
        .formatted(missing, loss);
  }
}
