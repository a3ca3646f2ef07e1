package io.restante.web.mailbox;

import com.fasterxml.jackson.databind.annotation.JsonDeserialize;
import io.restante.error.ValidationFailedException;
import io.restante.mailbox.AcknowledgeResult;
import io.restante.mailbox.DiscardReason;
import io.restante.mailbox.DiscardReceipt;
import io.restante.mailbox.DiscardStatus;
import io.restante.mailbox.EnvelopeIdentity;
import io.restante.web.json.BatchItems;
import io.restante.web.request.Items;
import java.util.ArrayList;
import java.util.List;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

/** The requests that finalize envelopes, and their results. */
public final class FinalizeView {
  private FinalizeView() {}

  /** The envelopes to acknowledge, up to 100. */
  public record AcknowledgeRequest(
      @JsonDeserialize(using = BatchItems.Deserializer.class) List<Identity> items) {
    List<EnvelopeIdentity> toIdentities() {
      List<Identity> present = Items.require(items);
      List<EnvelopeIdentity> identities = new ArrayList<>(present.size());
      for (int i = 0; i < present.size(); i++) {
        try {
          identities.add(BatchItems.require(present, i).toIdentity());
        } catch (ValidationFailedException e) {
          throw BatchItems.withPath(e, i);
        }
      }
      return identities;
    }
  }

  /** The identity of an envelope in its mailbox. */
  @Schema(name = "EnvelopeIdentity")
  public record Identity(String sender, String messageId) {
    EnvelopeIdentity toIdentity() {
      return new EnvelopeIdentity(sender, messageId);
    }
  }

  /** The result for each envelope, in the order of the request. */
  @Schema(name = "AcknowledgedEnvelopes")
  public record Acknowledged(List<Item> items) {
    static Acknowledged of(List<EnvelopeIdentity> identities, List<AcknowledgeResult> results) {
      List<Item> items = new ArrayList<>(results.size());
      for (int i = 0; i < results.size(); i++) {
        EnvelopeIdentity identity = identities.get(i);
        items.add(new Item(identity.sender(), identity.messageId(), results.get(i)));
      }
      return new Acknowledged(items);
    }

    /** The result for one envelope. */
    @Schema(name = "AcknowledgedEnvelope")
    public record Item(String sender, String messageId, AcknowledgeResult result) {}
  }

  /** An envelope to discard, and the reason. */
  public record DiscardRequest(String sender, String messageId, DiscardReason reason) {
    EnvelopeIdentity toIdentity() {
      if (reason == null) {
        throw new ValidationFailedException(
            "reason", "must be one of " + List.of(DiscardReason.values()));
      }
      return new EnvelopeIdentity(sender, messageId);
    }
  }

  /**
   * The result of a discard.
   *
   * @param acknowledgementQueued true if the sender gets an acknowledgement because of this discard
   */
  @Schema(name = "DiscardResult")
  public record Discarded(DiscardStatus status, boolean acknowledgementQueued) {
    static Discarded of(DiscardReceipt receipt) {
      return new Discarded(receipt.status(), receipt.acknowledgementQueued());
    }
  }
}
