package io.restante.jms.bean;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.restante.jms.spi.Place;
import io.restante.jms.spi.SourceRequest;
import jakarta.resource.spi.InvalidPropertyException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ActivationTest {
  private final Activation activation = new Activation();

  @Test
  void valuesMayHaveAnyCaseAndSurroundingSpace() throws InvalidPropertyException {
    activation.setDestination(" news ");
    activation.setDestinationType("javax.jms.TOPIC");
    activation.setSubscriptionDurability("durable\n");
    activation.setSubscriptionName("billing");
    activation.setClientID("shop");
    activation.setAcknowledgeMode("AUTO_ACKNOWLEDGE");
    activation.setMessageSelector(" ");

    activation.validate();

    assertThat(activation.destination()).isEqualTo("news");
    assertThat(activation.type()).isEqualTo(Place.Kind.TOPIC);
    assertThat(activation.request(new Place("news", Place.Kind.TOPIC)).subscription())
        .isEqualTo(new SourceRequest.Named("shop", "billing", true, true));
    assertThat(activation.slots()).isEqualTo(8);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "/mailboxes/receipts",
        "/domains/shop/mailboxes/receipts",
        "domains/shop/mailboxes/receipts/"
      })
  void mailboxIsRefused(String address) {
    activation.setDestination(address);

    assertThatThrownBy(activation::validate).hasMessageContainingAll(address, "Mailboxes");
  }

  @Test
  void nameThatJndiMayHaveIsNoMailboxUnlessJndiIsOff() throws Exception {
    activation.setDestination("mailboxes/receipts");
    activation.validate();

    activation.setUseJNDI("false");

    assertThatThrownBy(activation::validate).hasMessageContaining("mailbox");
  }

  @ParameterizedTest
  @ValueSource(strings = {"news.#", "#", "jms.topic.*.eu", "/topics/news.*?complete=false"})
  void wildcardIsRefused(String name) {
    activation.setDestination(name);

    assertThatThrownBy(activation::validate).hasMessageContainingAll(name, "no wildcards");
  }

  @ParameterizedTest
  @ValueSource(strings = {"c#", "jobs.c#.new", "orders#1", "a*b"})
  void signInsideAWordIsNoWildcard(String name) throws Exception {
    activation.setDestination(name);

    activation.validate();

    assertThat(activation.refusal()).isEmpty();
  }

  @Test
  void missingPropertiesAreNamed() {
    assertThatThrownBy(activation::validate).hasMessageContaining("destinationLookup is missing");

    activation.setDestinationLookup("java:/news");
    activation.setSubscriptionDurability("Durable");

    assertThatThrownBy(activation::validate).hasMessageContaining("subscriptionName is missing");
  }

  @ParameterizedTest
  @ValueSource(strings = {"0", "-1", "1001", "99999999999", "eight"})
  void slotsHaveALimit(String slots) {
    activation.setDestination("orders");
    activation.setMaxSession(slots);

    assertThatThrownBy(activation::validate)
        .hasMessageContainingAll("maxSession", "from 1 to 1000");
  }

  @Test
  void beanForARemoteBrokerIsRefused() {
    activation.setDestination("orders");
    activation.setConnectorClassName(
        "org.apache.activemq.artemis.core.remoting.impl.netty.NettyConnectorFactory");

    assertThatThrownBy(activation::validate).hasMessageContaining("activemq-ra");
  }

  @Test
  void propertiesWithoutAnEffectAreNamed() {
    activation.setSubscriptionDurability("Durable");
    activation.setShareSubscriptions("true");
    assertThat(activation.ignoredWishes()).isEmpty();

    activation.setShareSubscriptions("false");
    activation.setConnectionFactoryLookup("java:/other");

    assertThat(activation.ignoredWishes())
        .satisfiesExactly(
            wish -> assertThat(wish).contains("shareSubscriptions"),
            wish -> assertThat(wish).contains("connectionFactoryLookup"));
  }
}
