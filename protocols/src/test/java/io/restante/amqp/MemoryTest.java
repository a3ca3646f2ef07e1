package io.restante.amqp;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class MemoryTest {
  private static final int MIB = 1 << 20;

  private final Memory.OfNode node = new Memory.OfNode(16 * MIB);

  @Test
  void principalAtItsShareStopsOnlyItsOwnReceivers() {
    Memory full = connection("a");
    full.add(Memory.Use.LEASED, 4 * MIB);

    assertThat(connection("a").mayLease()).isFalse();
    assertThat(connection("b").mayLease()).isTrue();

    full.close();
    assertThat(connection("a").mayLease()).isTrue();
    assertThat(node.outputOfPrincipals()).isEmpty();
  }

  @Test
  void nodeAtItsLimitStopsAllReceivers() {
    connection("a").add(Memory.Use.LEASED, 4 * MIB);
    connection("b").add(Memory.Use.OUTPUT, 4 * MIB);

    assertThat(connection("c").mayLease()).isFalse();
  }

  @Test
  void framesFromBeforeTheLoginAreGivenBack() {
    Memory memory = new Memory(node);
    memory.add(Memory.Use.OUTPUT, 100);
    memory.loggedIn("a");
    memory.add(Memory.Use.OUTPUT, -100);

    assertThat(node.outputOfPrincipals()).isEmpty();
  }

  private Memory connection(String principal) {
    Memory memory = new Memory(node);
    memory.loggedIn(principal);
    return memory;
  }
}
