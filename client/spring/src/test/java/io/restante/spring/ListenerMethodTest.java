package io.restante.spring;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.restante.client.mapper.Jackson3Mapper;
import io.restante.client.worker.ReceivedEvent;
import io.restante.client.worker.ReceivedMessage;
import io.restante.mailbox.PendingEnvelope;
import io.restante.queue.Delivery;
import io.restante.queue.Subqueue;
import io.restante.topic.EventDelivery;
import io.restante.topic.EventDetails;
import io.restante.topic.PublishedEvent;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.core.ResolvableType;
import tools.jackson.databind.json.JsonMapper;

class ListenerMethodTest {
  private final List<String> payloads = new ArrayList<>();

  @Test
  void anEnvelopeOfAnUnknownKindIsAPayloadOnlyIfItHasABody() throws Exception {
    ListenerMethod listener = listener(String.class);

    listener.call(ofUnknownKind(null));
    listener.call(ofUnknownKind("text".getBytes(UTF_8)));

    assertThat(payloads).containsExactly("text");
  }

  @Test
  void aStringIsTheTextOfATextAndTheJsonOfAnyOtherString() throws Exception {
    ListenerMethod listener = listener(String.class);

    listener.call(message("text/xml", "\"<a b=\\\"ü\\\"/>\""));
    listener.call(event("text/plain", "\"lamp\""));
    listener.call(message(null, "\"lamp\""));

    assertThat(payloads).containsExactly("<a b=\"ü\"/>", "lamp", "\"lamp\"");
  }

  @Test
  void bytesAreDecoded() throws Exception {
    listener(byte[].class).call(message("image/png", "\"AP8=\""));

    assertThat(payloads).containsExactly("[0, -1]");
  }

  @Test
  void anotherTypeIsReadFromTheJsonInAText() throws Exception {
    listener(int[].class).call(message("text/plain", "\"[1,2]\""));

    assertThat(payloads).containsExactly("[1, 2]");
  }

  void listen(byte[] payload) {
    payloads.add(Arrays.toString(payload));
  }

  void listen(int[] payload) {
    payloads.add(Arrays.toString(payload));
  }

  void listen(String payload) {
    payloads.add(payload);
  }

  private ListenerMethod listener(Class<?> parameter) throws NoSuchMethodException {
    return new ListenerMethod(
        this,
        ResolvableType.forClass(getClass()),
        getClass().getDeclaredMethod("listen", parameter),
        new Jackson3Mapper(new JsonMapper()),
        new DefaultListableBeanFactory());
  }

  static Incoming message(String contentType, String payload) {
    return Incoming.of(
        new ReceivedMessage(
            new Delivery(
                "m",
                payload,
                Map.of(),
                null,
                "t",
                1,
                1,
                Instant.EPOCH,
                1,
                null,
                contentType,
                null,
                Subqueue.PLAIN,
                null),
            () -> true));
  }

  private static Incoming event(String contentType, String payload) {
    PublishedEvent event =
        new PublishedEvent(
            1,
            1,
            "e",
            "placed",
            null,
            payload,
            Map.of(),
            EventDetails.NONE,
            Instant.EPOCH,
            null,
            null,
            contentType,
            null);
    return Incoming.of(
        new ReceivedEvent(new EventDelivery(event, "t", 1, 1, Instant.EPOCH), () -> true));
  }

  private static PendingEnvelope ofUnknownKind(byte[] body) {
    return new PendingEnvelope("sender", "m", 1, null, Instant.EPOCH, null, 1, null, body, false);
  }
}
