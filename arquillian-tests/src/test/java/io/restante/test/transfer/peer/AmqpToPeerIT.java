package io.restante.test.transfer.peer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.restante.test.harness.TestServer;
import io.restante.test.proxy.Fault;
import io.restante.test.proxy.FaultProxy;
import io.restante.test.proxy.ProxiedRequest;
import io.restante.test.queue.RestQueue;
import io.restante.test.request.Refusals;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.JMSProducer;
import jakarta.jms.MapMessage;
import jakarta.jms.Message;
import jakarta.jms.Queue;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Base64;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.qpid.jms.JmsConnectionFactory;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Messages of AMQP clients, which payload and headers cannot always express, go to a peer. */
@Tag("slow")
class AmqpToPeerIT extends PeerCase {
  private static final String REFUSED =
      "{\"status\":400,\"problem\":{\"code\":\"VALIDATION_FAILED\",\"retryable\":false}}";

  @BeforeEach
  void startProxy() throws IOException {
    connect(FaultProxy.to(TestServer.baseUri()));
  }

  @Test
  void typesAndAllPropertiesArriveOnce() throws JMSException {
    proxy.next(Fault.CUT_AFTER_ANSWER);
    try (JMSContext jms = jms()) {
      MapMessage sent = jms.createMapMessage();
      sent.setBytes("photo", new byte[] {0, -1});
      sent.setShort("size", (short) 3);
      for (int i = 0; i < 40; i++) {
        sent.setIntProperty("p" + i, i);
      }
      jms.createProducer().send(queue(jms, transfer.source()), sent);

      transfer.forwardTo(peer);
      transfer.awaitAcknowledged();

      assertThat(transfer.target().counter("storedMessages")).isOne();
      Message arrived = jms.createConsumer(queue(jms, transfer.target())).receive(20_000);
      assertThat(arrived).isInstanceOf(MapMessage.class);
      assertThat(((MapMessage) arrived).getObject("photo")).isEqualTo(new byte[] {0, -1});
      assertThat(((MapMessage) arrived).getObject("size")).isEqualTo((short) 3);
      for (int i = 0; i < 40; i++) {
        assertThat(arrived.getObjectProperty("p" + i)).isEqualTo(i);
      }
    }
  }

  @Test
  void peerThatRefusesTheEncodingGetsOnlyTheMessagesThatDoNotNeedIt() {
    proxy.always(AmqpToPeerIT::refuseEncodings);
    try (JMSContext jms = jms()) {
      Queue source = queue(jms, transfer.source());
      jms.createProducer().setProperty("count", 1).send(source, "a number");
      jms.createProducer().setProperty("region", "eu").send(source, "plain");
      jms.createProducer().send(source, Map.<String, Object>of("a", "map"));
      JMSProducer many = jms.createProducer();
      for (int i = 0; i < 33; i++) {
        many.setProperty("p" + i, "text");
      }
      many.send(source, "many properties");
    }

    transfer.forwardTo(peer);

    await().atMost(Transfer.LIMIT).until(() -> unsettled() == 0);
    assertThat(transfer.source().counter("deadLetterMessages")).isEqualTo(3);
    JsonNode arrived = transfer.target().receive(Map.of("maxMessages", 10)).expect(200).json();
    assertThat(arrived.findValuesAsText("payload")).containsExactly("plain");
    assertThat(arrived.findValuesAsText("region")).containsExactly("eu");
  }

  @Test
  void encodingThatIsMalformedOrHasOtherContentBesideItIsRefused() {
    // The section amqp-value with the string "a".
    String valid = "AFN3oQFh";
    for (Map<String, ?> fields :
        List.<Map<String, ?>>of(
            Map.of("amqp", "?"),
            Map.of("amqp", "AFN3oQ=="),
            Map.of("amqp", valid, "payload", 1),
            Map.of("amqp", valid, "contentType", "text/plain"),
            Map.of("amqp", valid, "headers", Map.of("a", "b")),
            Map.of("amqp", valid, "origin", new ObjectMapper().nullNode()))) {
      Refusals.require(
          transfer.target().caller().post(messages(), item(fields)), 400, "VALIDATION_FAILED");
    }

    transfer.target().caller().post(messages(), item(Map.of("amqp", valid))).expect(201);
  }

  @Test
  void encodingWithTooManyValuesIsRefusedBeforeItIsDecoded() {
    int nulls = 500_001;
    // The section amqp-value with a list, whose size includes its count.
    ByteBuffer section = ByteBuffer.allocate(12 + nulls).putInt(0x005377d0);
    section.putInt(4 + nulls).putInt(nulls);
    Arrays.fill(section.array(), 12, section.capacity(), (byte) 0x40);
    String amqp = Base64.getEncoder().encodeToString(section.array());

    assertThat(transfer.target().caller().post(messages(), item(Map.of("amqp", amqp))).text())
        .contains("at most 500,000 values");
  }

  private String messages() {
    return transfer.target().path() + "/messages";
  }

  private static Map<String, Object> item(Map<String, ?> fields) {
    Map<String, Object> item = new HashMap<>(Map.of("messageId", "m", "origin", Map.of("id", "o")));
    item.put("payload", new ObjectMapper().nullNode());
    item.putAll(fields);
    return item;
  }

  private long unsettled() {
    JsonNode source = transfer.source().get().json();
    return source.path("storedMessages").asLong() - source.path("deadLetterMessages").asLong();
  }

  /** Answers as a node that does not know the field. All items of a request have it, or none. */
  private static void refuseEncodings(ProxiedRequest request)
      throws IOException, InterruptedException {
    int encoded = new ObjectMapper().readTree(request.body()).findValues("amqp").size();
    String items = String.join(",", Collections.nCopies(encoded, REFUSED));
    (encoded == 0 ? Fault.NONE : Fault.answer(200, "{\"items\":[" + items + "]}")).apply(request);
  }

  private static JMSContext jms() {
    String uri = "amqp://127.0.0.1:" + TestServer.amqpPort();
    return new JmsConnectionFactory("test", TestServer.adminToken(), uri).createContext();
  }

  private static Queue queue(JMSContext jms, RestQueue queue) {
    return jms.createQueue(queue.path());
  }
}
