package io.restante.delivery.push;

import org.junit.jupiter.api.AfterEach;

/** A test with one node and one queue. It fails if it leaves a lease or a slot after a stop. */
abstract class PushWorkerCase {
  static final String URL = "http://first.invalid/run";
  static final String OTHER_URL = "http://second.invalid/run";

  final PushRig rig = new PushRig();
  final FakeEndpoint endpoint = rig.endpoint;

  /** One host gets four of its slots. */
  final PushRig.Node node = rig.startNode(8);

  final MemoryQueue queue = rig.newQueue(1);

  @AfterEach
  void stop() {
    rig.requireCleanStop();
  }

  /** Sends messages, sets the push, and runs it until it waits. */
  void push(int messages, int concurrency) {
    queue.send(messages);
    rig.put(queue, URL, concurrency);
    rig.tickAndRun();
  }
}
