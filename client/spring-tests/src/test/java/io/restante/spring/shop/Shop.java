package io.restante.spring.shop;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.restante.client.request.AtomicCommand;
import io.restante.client.worker.DeadLetterException;
import io.restante.client.worker.ReceivedEvent;
import io.restante.mailbox.MailboxAddress;
import io.restante.mailbox.Submission;
import io.restante.spring.RestanteListener;
import io.restante.spring.RestanteResource;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.slf4j.MDC;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.annotation.Bean;
import org.springframework.messaging.handler.annotation.Header;

/** The application, and the listeners that the README does not show. */
@SpringBootApplication(proxyBeanMethods = false)
public class Shop {
  final BlockingQueue<String> letters = new LinkedBlockingQueue<>();
  final BlockingQueue<String> traceIds = new LinkedBlockingQueue<>();

  @Bean
  RestanteResource invoices() {
    return RestanteResource.queue("invoices").with("maxAttempts", 3);
  }

  @RestanteListener(
      topic = "sales",
      group = "${shop.group}",
      concurrency = "1",
      leaseDuration = "2m")
  AtomicCommand announce(
      List<Order> orders, ReceivedEvent event, @Header("restante_id") String id) {
    byte[] letter = orders.get(0).item().getBytes(UTF_8);
    MailboxAddress mailbox = new MailboxAddress(event.headers().get("domain"), "letters");
    return AtomicCommand.create().submit(Submission.of(mailbox, id, letter));
  }

  @RestanteListener(mailbox = "letters")
  void read(String letter) {
    letters.add(letter);
  }

  @RestanteListener(queue = "traced")
  void noteTraceOfMessage() {
    traceIds.add(MDC.get("traceId"));
  }

  @RestanteListener(topic = "traced", group = "shop")
  void noteTraceOfEvent() {
    traceIds.add(MDC.get("traceId"));
  }

  @RestanteListener(id = "returns", queue = "returns")
  void refuse() {
    throw new DeadLetterException("NO_RETURNS");
  }
}
