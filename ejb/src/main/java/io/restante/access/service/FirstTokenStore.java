package io.restante.access.service;

import io.restante.platform.database.SqlStatement;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;

/**
 * Table {@code first_token}: the hashes of the tokens that {@code restante.admin.token} has had.
 * Rows are only added. A transaction locks only the rows that it adds or finds.
 */
@ApplicationScoped
class FirstTokenStore {
  /** The label of a token that a start has created, in all releases. */
  static final String LABEL = "first start";

  private static final SqlStatement ADD =
      new SqlStatement("INSERT IGNORE INTO first_token (token_hash) VALUES (?)");
  private static final SqlStatement ADD_OF_PRINCIPAL =
      new SqlStatement(
          """
          INSERT IGNORE INTO first_token (token_hash)
          SELECT token_hash FROM access_token WHERE principal = ? AND label = ?
          """);

  @PersistenceContext private EntityManager entities;

  /** Returns false if the table has the hash already. Waits for a transaction that adds it. */
  boolean add(byte[] hash) {
    return ADD.execute(entities, (Object) hash) > 0;
  }

  /** Adds the first token of a principal, which a start of an earlier release has not added. */
  void addOf(Principal principal) {
    ADD_OF_PRINCIPAL.execute(entities, principal.id(), LABEL);
  }
}
