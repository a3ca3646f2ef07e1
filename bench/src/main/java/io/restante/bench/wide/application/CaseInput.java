package io.restante.bench.wide.application;

import io.restante.access.Caller;
import io.restante.mailbox.MailboxAddress;
import io.restante.queue.QueueAddress;
import io.restante.record.CollectionAddress;
import io.restante.record.RecordAddress;
import io.restante.topic.TopicAddress;
import jakarta.servlet.http.HttpServletRequest;
import java.util.Base64;
import java.util.Random;

/**
 * The input of a case, and the addresses of its resources.
 *
 * @param user the name of the caller, for JMS
 */
public record CaseInput(String domain, int size, Random random, Caller caller, String user) {
  static CaseInput of(HttpServletRequest request) {
    return new CaseInput(
        request.getParameter("domain"),
        Integer.parseInt(request.getParameter("size")),
        new Random(Long.parseLong(request.getParameter("seed"))),
        new Caller(request.getParameter("principal")),
        request.getParameter("user"));
  }

  QueueAddress queue() {
    return new QueueAddress(domain, "q");
  }

  TopicAddress topic() {
    return new TopicAddress(domain, "t");
  }

  MailboxAddress mailbox() {
    return new MailboxAddress(domain, "m");
  }

  RecordAddress record(int index) {
    return new CollectionAddress(domain, "c").record("r" + index);
  }

  /** Returns 1 KiB. */
  byte[] body() {
    byte[] body = new byte[1_024];
    random.nextBytes(body);
    return body;
  }

  /** Returns a JSON text of 1 KiB. */
  String payload() {
    return '"' + Base64.getEncoder().encodeToString(body()).substring(0, 1_024) + '"';
  }
}
