package io.restante.delivery.push;

import static io.restante.platform.config.Injection.inject;
import static org.assertj.core.api.Assertions.assertThat;

import io.restante.access.Caller;
import io.restante.access.Capability;
import io.restante.access.service.AccessControl;
import io.restante.access.service.GrantedPatterns;
import io.restante.engine.resource.DomainService;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** More pushes than one query reads. */
class ManyPushesTest extends PushWorkerCase {
  private final List<MemoryQueue> queues =
      Stream.generate(() -> rig.newQueue(1)).limit(510).toList();

  @BeforeEach
  void setPushes() {
    queues.forEach(each -> rig.put(each, URL, 1));
  }

  @Test
  void lastPushRuns() {
    push(1, 1);

    assertThat(queue.inFlight()).isEqualTo(1);
  }

  @Test
  void listHasTheFirstByNameAndCountsAll() {
    rig.put(queue, URL, 1);
    AccessControl access =
        new AccessControl() {
          @Override
          public GrantedPatterns patterns(
              Caller caller, List<Capability> wanted, String domain, String resources) {
            return new GrantedPatterns(caller, List.of("*"), List.of());
          }
        };
    DomainService domains =
        new DomainService() {
          @Override
          public long requireId(String name) {
            return 1;
          }
        };

    PushAdministration.PushList list =
        inject(new PushAdministration(), rig.store, rig.sources, access, domains, PushRig.KEYS)
            .list(new Caller("manager"), "main", "");

    assertThat(list.total()).isEqualTo(511);
    assertThat(list.pushes().stream().map(PushState::resource).toList())
        .hasSize(100)
        .isSorted()
        .startsWith("queues/q1")
        .endsWith("queues/q189");
  }
}
