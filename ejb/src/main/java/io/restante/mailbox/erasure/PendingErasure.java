package io.restante.mailbox.erasure;

import io.restante.engine.idempotency.AnswerOwner;
import io.restante.mailbox.MailboxAddress;
import java.util.stream.Stream;

/**
 * A principal that is being erased.
 *
 * @param id the key of the principal's row
 * @param mailboxId null unless the principal is an enrolled device
 * @param mailbox null if the principal is no device, or if an earlier build has deleted its domain
 */
public record PendingErasure(
    long id, String principalId, String name, Long mailboxId, MailboxAddress mailbox) {

  Stream<AnswerOwner> answerOwners() {
    return Stream.concat(
        Stream.of(AnswerOwner.principal(principalId), AnswerOwner.principalNamed(name)),
        Stream.ofNullable(mailbox).map(own -> AnswerOwner.mailbox(own.domain(), own.mailbox())));
  }
}
