package io.restante.platform.keys;

import com.google.crypto.tink.Parameters;
import com.google.crypto.tink.aead.PredefinedAeadParameters;
import com.google.crypto.tink.prf.PredefinedPrfParameters;
import java.util.List;

/** The purpose of a keyset. */
enum KeyPurpose {
  /** Encrypts bodies, cursors, confirmations and stored answers, with AES-256-GCM. */
  ENCRYPTION("encryption", PredefinedAeadParameters.AES256_GCM),
  /** Hashes idempotency keys, requests and bodies, with HMAC-SHA-256. */
  HASHING("hashing", PredefinedPrfParameters.HMAC_SHA256_PRF);

  private final String field;
  private final Parameters parameters;

  KeyPurpose(String field, Parameters parameters) {
    this.field = field;
    this.parameters = parameters;
  }

  /** Returns the name in the key file and in {@link KeyFileEditor}. */
  String field() {
    return field;
  }

  /** Returns the names that a key file can have: {@link #field}, and then that of format 1. */
  List<String> names() {
    return this == ENCRYPTION ? List.of(field, "sealing") : List.of(field);
  }

  Parameters parameters() {
    return parameters;
  }
}
