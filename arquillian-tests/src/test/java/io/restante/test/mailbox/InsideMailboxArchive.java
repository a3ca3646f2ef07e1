package io.restante.test.mailbox;

import io.restante.test.fixture.TestDomain;
import io.restante.test.harness.InsideServer;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jboss.shrinkwrap.api.asset.StringAsset;
import org.jboss.shrinkwrap.api.spec.WebArchive;

/**
 * Archives for tests that run inside the server, with mailboxes and principals created over REST.
 */
public final class InsideMailboxArchive {

  private InsideMailboxArchive() {}

  /**
   * Creates mailboxes and senders, and returns a web archive with the test and an {@link
   * InsideFixture} of them.
   */
  public static WebArchive of(Class<?> test, int mailboxes, int senders, Class<?>... more) {
    TestDomain domain = TestDomain.newDomain();
    String properties =
        String.join(
            "\n",
            "domain=" + domain.domain(),
            "receiver=" + domain.receiver().id(),
            "inspector=" + domain.principalWith("mailbox:inspect").id(),
            "mailboxes="
                + Stream.generate(
                        () ->
                            domain
                                .mailbox(
                                    Map.of(
                                        "maxPendingCount",
                                        10_000,
                                        "maxPendingCountPerSender",
                                        10_000))
                                .name())
                    .limit(mailboxes)
                    .collect(Collectors.joining(",")),
            "senders="
                + Stream.generate(() -> domain.sender().id())
                    .limit(senders)
                    .collect(Collectors.joining(",")));
    return InsideServer.archive(test, more)
        .addClass(InsideFixture.class)
        .addAsResource(new StringAsset(properties), InsideFixture.RESOURCE);
  }
}
