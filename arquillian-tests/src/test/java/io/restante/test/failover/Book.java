package io.restante.test.failover;

import static org.assertj.core.api.Assertions.assertThat;

import io.restante.test.durability.Retries;
import io.restante.test.harness.Reply;
import io.restante.test.harness.RestClient;
import java.util.UUID;
import java.util.concurrent.Callable;

/** The work of clients on one kind of resource, and all answers that they got. */
interface Book {

  /**
   * Does one piece of work, and repeats its requests until they are decided. Each client has its
   * own thread.
   */
  void step(RestClient node);

  /** Fails unless the stored data matches the answers. No step runs any more. */
  void verify();

  /** Repeats a request until it is decided. A fault of the database is no internal error. */
  static Reply decided(Callable<Reply> request) {
    Reply reply = Retries.until(request, each -> each.status() == 500 || Retries.isDecided(each));
    assertThat(reply.status()).as("%s", reply).isLessThan(500);
    return reply;
  }

  /** Returns a client for the repetitions of one request. */
  static RestClient once(RestClient node) {
    return node.withKey(UUID.randomUUID().toString());
  }
}
