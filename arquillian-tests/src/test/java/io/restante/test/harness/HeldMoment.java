package io.restante.test.harness;

import static org.junit.jupiter.api.Assertions.assertAll;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.function.Executable;

/**
 * Work of {@link FaultServer} that waits at a chosen place until the node is killed. Moments that
 * hold different threads can share one kill, which saves a start of WildFly for each.
 */
public interface HeldMoment {
  /** Starts the work, and returns when it is held. */
  void reach() throws SQLException;

  /** Runs after the kill, before the node starts again. */
  default void whileDown() throws SQLException {}

  /** Fails unless the restarted node has lost and repeated nothing. */
  void verify() throws SQLException;

  /**
   * Reaches the moments in their order, kills the node, and starts it again. Verifies the last
   * moment first, so that no other moment writes between its two steps.
   */
  static void killAt(HeldMoment... moments) throws SQLException {
    OwnServer own = FaultServer.running();
    try {
      for (HeldMoment moment : moments) {
        moment.reach();
      }
    } finally {
      // Also after a failure, because only a kill ends the held threads.
      own.node(0).kill();
    }
    assertAll(List.of(moments).stream().<Executable>map(moment -> moment::whileDown));
    own.node(0).start().awaitReady();
    List<HeldMoment> reversed = new ArrayList<>(List.of(moments));
    Collections.reverse(reversed);
    assertAll(reversed.stream().<Executable>map(moment -> moment::verify));
  }
}
