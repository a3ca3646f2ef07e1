package io.restante.test.contract;

import static org.assertj.core.api.Assertions.assertThat;

import io.restante.test.fixture.TestDomain;
import io.restante.test.harness.Reply;
import io.restante.test.harness.RestClient;
import io.restante.test.harness.Together;
import io.restante.test.webhook.WebhookReceiver;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Two administrators change the same settings at once. */
abstract class RacingChangesContract {

  @AutoClose final WebhookReceiver receiver = WebhookReceiver.start();

  /** Returns the client of the first or the second administrator. */
  abstract RestClient admin(int index);

  abstract int rounds();

  @ParameterizedTest
  @EnumSource
  void exactlyOneOfTwoChangesWithTheSamePreconditionSucceeds(SettingsKind kind) {
    TestDomain domain = SettingsKind.withParents(TestDomain.newDomain(admin(0)));

    String etag = race(kind, domain, 1, "If-None-Match", "*");
    for (int round = 1; round <= rounds(); round++) {
      etag = race(kind, domain, 1 + 2 * round, "If-Match", '"' + etag + '"');
    }

    admin(1).with("If-Match", etag).delete(kind.path(domain)).expect(deleted(kind));
  }

  static int deleted(SettingsKind kind) {
    return kind == SettingsKind.DEVICE ? 202 : 204;
  }

  /** Returns the ETag of the winner, whose settings must be the stored ones. */
  private String race(
      SettingsKind kind, TestDomain domain, int number, String header, String value) {
    List<Reply> replies =
        Together.call(
            2,
            i ->
                admin(i)
                    .with(header, value)
                    .put(kind.path(domain), kind.settings(domain, number + i, receiver.url("/"))));

    List<Reply> won = replies.stream().filter(reply -> reply.status() < 300).toList();
    assertThat(won).as(replies.toString()).hasSize(1);
    assertThat(replies)
        .filteredOn(reply -> reply.status() >= 300)
        .extracting(Reply::code)
        .containsExactly("REVISION_CONFLICT");
    String etag = won.get(0).text("etag");
    assertThat(admin(1).get(kind.path(domain)).text("etag")).isEqualTo(etag);
    return etag;
  }
}
