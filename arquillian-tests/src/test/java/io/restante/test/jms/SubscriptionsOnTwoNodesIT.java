package io.restante.test.jms;

import static io.restante.test.jms.Application.patiently;

import io.restante.test.fixture.TestDomain;
import io.restante.test.harness.OnTwoNodes;
import io.restante.test.harness.OwnServer;
import io.restante.test.harness.ServerLog;
import io.restante.test.harness.TwoNodes;
import io.restante.test.topic.RestTopic;
import org.junit.jupiter.api.Test;

/** Two applications on different nodes use one name of a subscription for different topics. */
@OnTwoNodes
class SubscriptionsOnTwoNodesIT {
  private final OwnServer own = TwoNodes.running();
  private final String subscription = TestDomain.unique("audit");

  @Test
  void groupStaysWhileItHasAConsumerAndItsDeletionIsLogged() {
    ServerLog log = ServerLog.fromNow(own, 1);
    try (Application first = subscriber(0);
        Application second = subscriber(1)) {
      String topic = "/domains/main/topics/" + first.name();
      first.deploy();
      String group =
          own.admin(0).get(topic + "/groups").expect(200).json().at("/groups/0/group").asText();

      second.deploy();

      patiently().until(() -> second.listed().has("lastError") || second.listed().has("source"));
      own.admin(0).get(topic + "/groups/" + group).expect(200);
      patiently().until(() -> second.listed().path("lastError").asText().contains("node1"));

      own.admin(0).post(topic + "/groups/" + group + "/pause", "{}").expect(200);
      own.admin(0).post(topic + "/events", RestTopic.event("e", Application.body("e"))).expect(201);
      first.undeploy();

      patiently().until(() -> second.listed().has("source"));
      own.admin(0).get(topic + "/groups/" + group).expect(404);
      patiently().until(() -> log.lines().toString().contains("0 unfinished and 1 unread events"));
      patiently()
          .until(() -> own.admin(0).get("/admin/audit?action=group.delete").text().contains(group));
    }
  }

  private Application subscriber(int node) {
    return new Application(own, node, TestDomain.unique("app"))
        .boundToRestante()
        .bean(
            "destinationType=jakarta.jms.Topic",
            "subscriptionDurability=Durable",
            "subscriptionName=" + subscription);
  }
}
