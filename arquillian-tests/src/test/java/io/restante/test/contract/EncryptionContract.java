package io.restante.test.contract;

import static org.assertj.core.api.Assertions.assertThat;

import io.restante.test.request.Rows;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Bodies are encrypted in the database. A body that was changed there is not delivered. */
public interface EncryptionContract extends ResourceContract {

  String TEXT = "a text that only the consumer reads";

  @Test
  default void bodyIsNotReadableInTheDatabase() {
    ResourceUnderTest resource = newResource();
    resource.send("m1", TEXT).expect(201);

    assertThat(resource.bodyOwner().all())
        .anyMatch(row -> row.startsWith(resource.bodies()))
        .noneMatch(row -> row.contains(TEXT));
    assertThat(resource.read("m1")).isEqualTo(TEXT);
  }

  /**
   * The first six values change the format, the first and last byte of the key id, the nonce, the
   * text and the tag.
   */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "body = INSERT(body, 1, 1, CHAR(ORD(body) ^ 1))",
        "body = INSERT(body, 2, 1, CHAR(ORD(SUBSTR(body, 2)) ^ 1))",
        "body = INSERT(body, 5, 1, CHAR(ORD(SUBSTR(body, 5)) ^ 1))",
        "body = INSERT(body, 6, 1, CHAR(ORD(SUBSTR(body, 6)) ^ 1))",
        "body = INSERT(body, 18, 1, CHAR(ORD(SUBSTR(body, 18)) ^ 1))",
        "body = INSERT(body, LENGTH(body), 1, CHAR(ORD(SUBSTR(body, -1)) ^ 1))",
        "body = LEFT(body, LENGTH(body) - 1)",
        "body = ''",
        "encryption_key = encryption_key ^ 1",
        "body = (SELECT o.body FROM %1$s o WHERE o.%2$s = %1$s.%2$s AND o.%3$s = 2)"
      })
  default void damagedBodyIsNotDeliveredUntilItIsRepaired(String damage) {
    ResourceUnderTest resource = newResource();
    resource.send("damaged", TEXT).expect(201);
    resource.send("good", "another text").expect(201);
    String key = resource.bodyOwner().column();
    String body = resource.bodyColumn();
    String damaged =
        " WHERE %s = 1 AND %s = %d".formatted(resource.sequence(), key, resource.bodyOwner().key());
    Map<String, Object> stored =
        Rows.select("SELECT " + body + ", encryption_key FROM " + resource.bodies() + damaged)
            .get(0);
    String update = "UPDATE " + resource.bodies() + " SET ";

    Rows.change(
        update
            + damage.replace("body", body).formatted(resource.bodies(), key, resource.sequence())
            + damaged);

    assertThat(resource.read("damaged")).isEqualTo("STORAGE_DAMAGED");
    assertThat(resource.read("good")).isEqualTo("another text");
    resource.requireRightCounters();

    Rows.change(
        update + body + " = ?, encryption_key = ?" + damaged,
        stored.get(body),
        stored.get("encryption_key"));

    assertThat(resource.read("damaged")).isEqualTo(TEXT);
  }
}
