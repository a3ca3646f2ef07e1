package io.restante.access.service;

import static org.assertj.core.api.Assertions.assertThat;

import io.restante.access.Caller;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class TemporaryNamesTest {
  private final Caller creator = new Caller(UUID.randomUUID().toString());
  private final Caller other = new Caller(UUID.randomUUID().toString());
  private final String name = TemporaryNames.create(creator);

  @Test
  void eachNameIsNewAndHasAUuid() {
    assertThat(name).startsWith("tmp.").isNotEqualTo(TemporaryNames.create(creator));
    assertThat(UUID.fromString(name.substring(4)).version()).isEqualTo(8);
  }

  @Test
  void queueTopicAndItsGroupsBelongToTheCreator() {
    assertThat(List.of("queues/" + name, "topics/" + name, "topics/" + name + "/groups/g"))
        .allMatch(resource -> TemporaryNames.isOfAnother(other, resource))
        .noneMatch(resource -> TemporaryNames.isOfAnother(creator, resource));
  }

  @Test
  void otherNamesHaveNoCreator() {
    assertThat(
            List.of(
                "queues/tmp.reports",
                "queues/tmp." + UUID.randomUUID(),
                "mailboxes/" + name,
                "topics/orders/groups/" + name))
        .noneMatch(resource -> TemporaryNames.isOfAnother(other, resource));
  }
}
