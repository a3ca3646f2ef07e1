package io.restante.test.shop;

import io.restante.access.Caller;
import io.restante.queue.Delivery;
import io.restante.queue.QueueAddress;
import io.restante.queue.Queues;
import jakarta.ejb.EJB;
import jakarta.ejb.Stateless;

@Stateless
public class QuestionWorker {
  private static final Caller ME = new Caller("01a22970-0763-7215-81a6-d387ccab483c");
  private static final QueueAddress QUESTIONS = new QueueAddress("main", "questions");
  private static final QueueAddress ANSWERS = new QueueAddress("main", "answers");

  @EJB(lookup = "java:global/restante/restante-ejb/QueuesBean!io.restante.queue.Queues")
  private Queues queues;

  @EJB private Bookings bookings;

  /** Stores the booking, the answer and the acknowledgement in one transaction. */
  public void answer(Delivery question, String answer) {
    bookings.book(question.messageId());
    queues.enqueueAtCommit(ME, ANSWERS, answer);
    queues.acknowledgeAtCommit(ME, QUESTIONS, question.token());
  }
}
