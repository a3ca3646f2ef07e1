package io.restante.delivery.push;

import static org.assertj.core.api.Assertions.assertThat;

import io.restante.delivery.push.FakeEndpoint.Call;
import org.junit.jupiter.api.Test;

/** The header {@code webhook-id}. */
class WebhookIdsTest extends PushWorkerCase {
  /** The id that {@code 448516b9} gives the message m0 of the queue main/q1. */
  private static final String RELEASED = "msg_1b0754b6b9b36f91e3681631dde30834";

  @Test
  void messageWhoseIdIsUsedAgainHasAnotherOne() {
    endpoint.answering(204);
    push(1, 1);

    queue.sendAgain("m0");
    rig.run();

    assertThat(endpoint.calls()).map(Call::id).hasSize(2).doesNotHaveDuplicates();
  }

  @Test
  void messageThatWasStoredBeforeTheUpgradeKeepsItsId() {
    queue.send(1);
    rig.pass(1);
    endpoint.answering(503);
    push(0, 1);
    endpoint.answering(204);
    rig.pass(1);
    queue.sendAgain("m0");
    rig.run();

    assertThat(endpoint.calls()).map(Call::id).startsWith(RELEASED, RELEASED).hasSize(3);
    assertThat(endpoint.calls().get(2).id()).isNotEqualTo(RELEASED);
  }
}
