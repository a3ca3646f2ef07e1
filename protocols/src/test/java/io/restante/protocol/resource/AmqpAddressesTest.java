package io.restante.protocol.resource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.restante.error.ErrorCode;
import io.restante.error.RestanteException;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.NullAndEmptySource;
import org.junit.jupiter.params.provider.ValueSource;

class AmqpAddressesTest {
  @ParameterizedTest
  @CsvSource({
    "orders, false, /domains/main/queues/orders",
    "news, true, /domains/main/topics/news",
    "/queues/orders, true, /domains/main/queues/orders",
    "queues/orders/, false, /domains/main/queues/orders",
    "topic://news, false, /domains/main/topics/news",
    "queues, false, /domains/main/queues/queues",
    "/domains/shop/orders, false, /domains/shop/queues/orders",
    "/domains/shop/mailboxes/bob, false, /domains/shop/mailboxes/bob",
    "/domains/shop/topics/news/groups/billing, false, /domains/shop/topics/news/groups/billing",
    "news/groups/billing, true, /domains/main/topics/news/groups/billing"
  })
  void eachFormNamesItsResource(String address, boolean isTopic, String resource) {
    assertThat(AmqpAddresses.of(AmqpAddresses.parse(address, isTopic))).isEqualTo(resource);
  }

  @ParameterizedTest
  @NullAndEmptySource
  @ValueSource(
      strings = {"/", "$cbs", "my orders", "/queues/orders/groups/g", "/collections/prices"})
  void otherAddressesAreNotFound(String address) {
    assertThatThrownBy(() -> AmqpAddresses.parse(address, false))
        .isInstanceOfSatisfying(
            RestanteException.class,
            refusal -> assertThat(refusal.code()).isEqualTo(ErrorCode.NOT_FOUND))
        .hasMessageContaining("/queues/NAME");
  }
}
