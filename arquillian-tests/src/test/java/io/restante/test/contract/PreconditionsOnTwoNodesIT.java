package io.restante.test.contract;

import io.restante.test.harness.OnTwoNodes;
import io.restante.test.harness.RestClient;
import io.restante.test.harness.TwoNodes;

@OnTwoNodes
class PreconditionsOnTwoNodesIT extends RacingChangesContract {

  @Override
  RestClient admin(int index) {
    return TwoNodes.running().admin(index);
  }

  @Override
  int rounds() {
    return 10;
  }
}
