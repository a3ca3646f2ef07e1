package io.restante.topic.group;

import io.restante.error.ErrorCode;
import io.restante.error.RestanteException;
import io.restante.platform.keys.KeyRing;
import io.restante.topic.group.store.GroupEntry;
import io.restante.topic.group.store.UnfinishedEvent;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/**
 * Creates and verifies the delivery tokens of consumer groups. A token is encrypted for one group
 * and one principal, so no other caller can create or use it.
 */
@ApplicationScoped
class GroupDeliveryTokens {
  private static final int CONTENT_BYTES = 3 * Long.BYTES;
  private static final String PAGE_PURPOSE_PREFIX = "page of ";

  private KeyRing keys;

  /** For the container. */
  protected GroupDeliveryTokens() {}

  @Inject
  GroupDeliveryTokens(KeyRing keys) {
    this.keys = keys;
  }

  /** The content of a token. It is valid for one generation of the group. */
  record Content(long position, long fence, long generation) {}

  String encrypt(GroupEntry group, String principalId, UnfinishedEvent leased, long generation) {
    byte[] bytes =
        ByteBuffer.allocate(CONTENT_BYTES)
            .putLong(leased.position())
            .putLong(leased.fence())
            .putLong(generation)
            .array();
    return keys.encryptToText(bytes, purpose(group, principalId));
  }

  /**
   * Returns the content of a token.
   *
   * @throws RestanteException TOKEN_INVALID if it is not a token of this group and principal
   */
  Content decrypt(GroupEntry group, String principalId, String token) {
    ByteBuffer bytes = ByteBuffer.wrap(decrypt(token, purpose(group, principalId)));
    return new Content(bytes.getLong(), bytes.getLong(), bytes.getLong());
  }

  /**
   * Returns one token for all deliveries of a receive, whose fences are consecutive. It has the
   * generation, the first fence, and the distance of each position to the one before.
   */
  String encryptPage(
      GroupEntry group, String principalId, List<LeasedEvent> page, long generation) {
    StringBuilder text = new StringBuilder(generation + " " + page.get(0).lease().fence());
    long before = 0;
    for (LeasedEvent event : page) {
      text.append(' ')
          .append(Long.toString(event.lease().position() - before, Character.MAX_RADIX));
      before = event.lease().position();
    }
    return keys.encryptToText(
        text.toString().getBytes(StandardCharsets.US_ASCII),
        PAGE_PURPOSE_PREFIX + purpose(group, principalId));
  }

  /** Returns the deliveries of a page token. Fails like {@link #decrypt}. */
  List<Content> decryptPage(GroupEntry group, String principalId, String token) {
    String[] numbers =
        new String(
                decrypt(token, PAGE_PURPOSE_PREFIX + purpose(group, principalId)),
                StandardCharsets.US_ASCII)
            .split(" ", -1);
    long generation = Long.parseLong(numbers[0]);
    long fence = Long.parseLong(numbers[1]);
    long position = 0;
    List<Content> page = new ArrayList<>();
    for (int i = 2; i < numbers.length; i++) {
      position += Long.parseLong(numbers[i], Character.MAX_RADIX);
      page.add(new Content(position, fence++, generation));
    }
    return page;
  }

  private byte[] decrypt(String token, String purpose) {
    return keys.decryptText(token, purpose)
        .orElseThrow(
            () ->
                new RestanteException(
                    ErrorCode.TOKEN_INVALID, "The token is not valid for this group and caller."));
  }

  private static String purpose(GroupEntry group, String principalId) {
    return "event delivery " + group.id() + " " + principalId;
  }
}
