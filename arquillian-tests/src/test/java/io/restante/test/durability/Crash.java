package io.restante.test.durability;

import io.restante.test.harness.OwnServer;

/** A {@code kill -9} during traffic, and the restart of the killed processes. */
enum Crash {
  /** WildFly alone. */
  SERVER,

  /** MariaDB alone. WildFly refuses requests until MariaDB is back, and recovers by itself. */
  DATABASE,

  /** Both at the same moment, as if the machine failed. */
  BOTH;

  void kill(OwnServer own) {
    if (this != DATABASE) {
      own.node(0).kill();
    }
    if (this != SERVER) {
      own.database().kill();
    }
  }

  /** Starts the killed processes, and waits until the node is ready. */
  void recover(OwnServer own) {
    if (this != SERVER) {
      own.database().start();
    }
    if (this != DATABASE) {
      own.node(0).start();
    }
    own.node(0).awaitReady();
  }
}
