package io.restante.junit;

import io.restante.client.RestanteClient;
import io.restante.mailbox.EnrolmentReceipt;
import io.restante.mailbox.MailboxAddress;
import java.util.function.Function;

/** A device that a test has {@linkplain TestRestante#device(String, String...) enrolled}. */
public final class TestDevice {
  private final EnrolmentReceipt receipt;
  private final Function<String, RestanteClient> clientOfToken;

  TestDevice(EnrolmentReceipt receipt, Function<String, RestanteClient> clientOfToken) {
    this.receipt = receipt;
    this.clientOfToken = clientOfToken;
  }

  /** Returns the address of its mailbox, which has the name of the device. */
  public MailboxAddress mailbox() {
    return receipt.device().address();
  }

  /** Returns the id that receivers see as the sender of its envelopes. */
  public String principalId() {
    return receipt.device().principalId();
  }

  /** Returns its token, for a device in another process. */
  public String token() {
    return receipt.token();
  }

  /** Returns a client with its token. It is closed after the test, with its workers. */
  public RestanteClient client() {
    return clientOfToken.apply(token());
  }
}
