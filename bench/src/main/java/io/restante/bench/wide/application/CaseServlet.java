package io.restante.bench.wide.application;

import io.restante.access.Caller;
import io.restante.mailbox.Mailboxes;
import io.restante.mailbox.Submission;
import io.restante.queue.Delivery;
import io.restante.queue.DeliverySettlement;
import io.restante.queue.OutgoingMessage;
import io.restante.queue.Queues;
import io.restante.queue.ReceiveRequest;
import io.restante.queue.Settlement;
import io.restante.record.Records;
import io.restante.record.WriteOptions;
import io.restante.saga.SagaAddress;
import io.restante.saga.SagaChange;
import io.restante.saga.Sagas;
import io.restante.topic.EventDelivery;
import io.restante.topic.GroupAddress;
import io.restante.topic.OutgoingEvent;
import io.restante.topic.Topics;
import jakarta.annotation.Resource;
import jakarta.ejb.EJB;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.Destination;
import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import jakarta.servlet.ServletException;
import jakarta.servlet.annotation.WebServlet;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import jakarta.transaction.HeuristicMixedException;
import jakarta.transaction.HeuristicRollbackException;
import jakarta.transaction.NotSupportedException;
import jakarta.transaction.RollbackException;
import jakarta.transaction.SystemException;
import jakarta.transaction.UserTransaction;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/** Runs an operation of a session bean or of JMS, in transactions of 100 items. */
@WebServlet("/*")
public class CaseServlet extends HttpServlet {
  private static final long serialVersionUID = 1L;
  private static final String BEANS = "java:global/restante/restante-ejb/";
  private static final int BATCH = 100;
  private static final long RECEIVE_MILLIS = 10_000;

  @EJB(lookup = BEANS + "QueuesBean!io.restante.queue.Queues")
  private transient Queues queues;

  @EJB(lookup = BEANS + "TopicsBean!io.restante.topic.Topics")
  private transient Topics topics;

  @EJB(lookup = BEANS + "MailboxesBean!io.restante.mailbox.Mailboxes")
  private transient Mailboxes mailboxes;

  @EJB(lookup = BEANS + "RecordsBean!io.restante.record.Records")
  private transient Records records;

  @EJB(lookup = BEANS + "SagasBean!io.restante.saga.Sagas")
  private transient Sagas sagas;

  @Resource(lookup = "java:/restante/ConnectionFactory")
  private transient ConnectionFactory factory;

  @Resource private transient UserTransaction transaction;

  @Override
  protected void doGet(HttpServletRequest request, HttpServletResponse response)
      throws ServletException {
    if (request.getPathInfo().equals("/ready")) {
      return;
    }
    CaseInput input = CaseInput.of(request);
    Consumer<List<Integer>> operation = operation(request.getPathInfo().substring(1), input);
    try {
      for (int first = 0; first < input.size(); first += BATCH) {
        transaction.begin();
        operation.accept(
            IntStream.range(first, Math.min(input.size(), first + BATCH)).boxed().toList());
        transaction.commit();
      }
    } catch (NotSupportedException
        | SystemException
        | RollbackException
        | HeuristicMixedException
        | HeuristicRollbackException e) {
      throw new ServletException(e);
    }
  }

  /** Returns the work of a transaction, which gets the numbers of its items. */
  private Consumer<List<Integer>> operation(String name, CaseInput in) {
    Caller me = in.caller();
    return switch (name) {
      case "enqueue" ->
          each(i -> queues.enqueue(me, OutgoingMessage.of(in.queue(), "m" + i, in.payload())));
      case "enqueue-at-commit" -> each(_ -> queues.enqueueAtCommit(me, in.queue(), in.payload()));
      case "receive" -> batch -> receive(in, batch.size());
      case "publish" -> batch -> topics.publish(me, batch.stream().map(i -> event(in, i)).toList());
      case "receive-events" -> batch -> receiveEvents(in, batch.size());
      case "submit" ->
          each(i -> mailboxes.submit(me, Submission.of(in.mailbox(), "m" + i, in.body())));
      case "drain" -> batch -> whole(mailboxes.drain(me, in.mailbox(), batch.size()), batch.size());
      case "put" -> each(i -> records.put(me, in.record(i), in.payload(), WriteOptions.NONE));
      case "get" -> each(i -> whole(records.get(me, in.record(i)).stream().toList(), 1));
      case "begin" ->
          each(
              i ->
                  sagas.begin(
                      me,
                      new SagaAddress(in.domain(), "s" + i),
                      new SagaChange(in.payload(), List.of(), null)));
      case "jms-send" -> batch -> jmsSend(in, "/queues/q", batch.size());
      case "jms-publish" -> batch -> jmsSend(in, "/topics/t", batch.size());
      case "jms-submit" -> batch -> jmsSend(in, "/mailboxes/m", batch.size());
      case "jms-receive" -> batch -> jmsReceive(in, "/queues/q", batch.size());
      case "jms-receive-events" -> batch -> jmsReceive(in, "/topics/t/groups/g", batch.size());
      default -> throw new IllegalArgumentException("The operation " + name + " is unknown.");
    };
  }

  private static Consumer<List<Integer>> each(Consumer<Integer> work) {
    return batch -> batch.forEach(work);
  }

  private static <T> List<T> whole(List<T> items, int expected) {
    if (items.size() != expected) {
      throw new IllegalStateException("Expected " + expected + " items, but got " + items.size());
    }
    return items;
  }

  private static OutgoingEvent event(CaseInput in, int index) {
    return OutgoingEvent.of(in.topic(), "e" + index, "bench", "k", in.payload());
  }

  private void receive(CaseInput in, int count) {
    for (Delivery each :
        whole(queues.receive(in.caller(), in.queue(), ReceiveRequest.of(count)), count)) {
      queues.settle(in.caller(), in.queue(), Settlement.ACK, DeliverySettlement.of(each.token()));
    }
  }

  private void receiveEvents(CaseInput in, int count) {
    GroupAddress group = new GroupAddress(in.topic(), "g");
    for (EventDelivery each :
        whole(topics.receive(in.caller(), group, ReceiveRequest.of(count)), count)) {
      topics.settle(in.caller(), group, Settlement.ACK, DeliverySettlement.of(each.token()));
    }
  }

  private void jmsSend(CaseInput in, String resource, int count) {
    try (JMSContext jms = factory.createContext(in.user(), "")) {
      Destination target = jms.createQueue("/domains/" + in.domain() + resource);
      for (int i = 0; i < count; i++) {
        jms.createProducer().send(target, in.body());
      }
    }
  }

  private void jmsReceive(CaseInput in, String resource, int count) {
    try (JMSContext jms = factory.createContext(in.user(), "");
        JMSConsumer consumer =
            jms.createConsumer(jms.createQueue("/domains/" + in.domain() + resource))) {
      for (int i = 0; i < count; i++) {
        Objects.requireNonNull(consumer.receive(RECEIVE_MILLIS), "A message is missing.");
      }
    }
  }
}
