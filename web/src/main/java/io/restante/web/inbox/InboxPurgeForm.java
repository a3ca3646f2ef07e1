package io.restante.web.inbox;

import io.restante.error.ValidationFailedException;
import io.restante.inbox.InboxPurgeRequest;
import io.restante.inbox.InboxScope;
import java.time.Duration;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

/**
 * The records of a scope to delete, by age in seconds. If the age of a kind is absent, its records
 * are kept.
 *
 * @param completedMaxAgeSeconds for completed messages, and for open messages without a failure
 * @param incompleteMaxAgeSeconds for open messages with failures, since the last failure
 * @param deadMaxAgeSeconds for dead messages, since they died
 * @param limit the largest number of records of each kind to delete, 1 to 10000. The default is
 *     1000
 */
@Schema(name = "InboxPurgeRequest")
public record InboxPurgeForm(
    Long completedMaxAgeSeconds,
    Long incompleteMaxAgeSeconds,
    Long deadMaxAgeSeconds,
    Integer limit) {
  private static final long MAX_SECONDS = Duration.ofDays(36_500).toSeconds();

  InboxPurgeRequest request(InboxScope scope) {
    return new InboxPurgeRequest(
        scope,
        age("completedMaxAgeSeconds", completedMaxAgeSeconds),
        age("incompleteMaxAgeSeconds", incompleteMaxAgeSeconds),
        age("deadMaxAgeSeconds", deadMaxAgeSeconds),
        limit == null ? InboxPurgeRequest.DEFAULT_LIMIT : limit);
  }

  private static Duration age(String field, Long seconds) {
    if (seconds != null && (seconds < 0 || seconds > MAX_SECONDS)) {
      throw new ValidationFailedException(field, "must be 0 to " + MAX_SECONDS);
    }
    return seconds == null ? null : Duration.ofSeconds(seconds);
  }
}
