package io.restante.amqp;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ConnectionMemoryTest {
  private static final int MIB = 1 << 20;

  private final ConnectionMemory.NodeMemory node = new ConnectionMemory.NodeMemory(16 * MIB);

  @Test
  void principalAtItsShareStopsOnlyItsOwnReceivers() {
    ConnectionMemory full = connection("a");
    full.add(ConnectionMemory.Use.LEASED, 4 * MIB);

    assertThat(connection("a").mayLease()).isFalse();
    assertThat(connection("b").mayLease()).isTrue();

    full.close();
    assertThat(connection("a").mayLease()).isTrue();
    assertThat(node.outputOfPrincipals()).isEmpty();
  }

  @Test
  void nodeAtItsLimitStopsAllReceivers() {
    connection("a").add(ConnectionMemory.Use.LEASED, 4 * MIB);
    connection("b").add(ConnectionMemory.Use.OUTPUT, 4 * MIB);

    assertThat(connection("c").mayLease()).isFalse();
  }

  @Test
  void framesFromBeforeTheLoginAreGivenBack() {
    ConnectionMemory memory = new ConnectionMemory(node);
    memory.add(ConnectionMemory.Use.OUTPUT, 100);
    memory.loggedIn("a");
    memory.add(ConnectionMemory.Use.OUTPUT, -100);

    assertThat(node.outputOfPrincipals()).isEmpty();
  }

  private ConnectionMemory connection(String principal) {
    ConnectionMemory memory = new ConnectionMemory(node);
    memory.loggedIn(principal);
    return memory;
  }
}
