package io.restante.test.jms.scripted;

import jakarta.annotation.Resource;
import jakarta.ejb.MessageDrivenContext;
import jakarta.inject.Inject;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import jakarta.transaction.TransactionSynchronizationRegistry;
import java.sql.SQLException;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import javax.naming.InitialContext;
import javax.naming.NamingException;
import javax.sql.DataSource;

/**
 * Books the text of a message, and sends it to the queue {@code <application>-replies}. Then it
 * does what the first word says. The descriptor of each test makes it a message-driven bean.
 */
public class ScriptedBean implements MessageListener {
  /** Each call, such as {@code throw-1 attempt 2 redelivered}. */
  static final Queue<String> CALLS = new ConcurrentLinkedQueue<>();

  @Resource private MessageDrivenContext context;
  @Resource private TransactionSynchronizationRegistry registry;

  @Resource(lookup = "java:app/AppName")
  private String application;

  @PersistenceContext private EntityManager entities;
  @Inject private JMSContext jms;

  @Override
  public void onMessage(Message message) {
    try {
      String text = message.getBody(String.class);
      int attempt = message.getIntProperty("JMSXDeliveryCount");
      CALLS.add(text + " attempt " + attempt + (message.getJMSRedelivered() ? " redelivered" : ""));
      handle(text, text.split("-", 2)[0], attempt);
    } catch (JMSException | NamingException | SQLException e) {
      throw new IllegalStateException(e);
    }
  }

  @SuppressWarnings("BanJNDI") // The name is a constant.
  private void handle(String text, String word, int attempt) throws NamingException, SQLException {
    if (word.equals("foreign")) {
      DataSource other = InitialContext.doLookup("java:jboss/datasources/Second");
      other.getConnection().close();
    } else if (!word.equals("plain")) {
      entities.persist(new Booking(word.equals("long") ? text.repeat(200) : text));
    }
    jms.createProducer().send(jms.createQueue(application + "-replies"), text);
    if (word.equals("hold") || (word.equals("late") && attempt == 1)) {
      Gates.pass(text);
    } else if (word.equals("cut") && isFirstCall(text)) {
      Object session = entities.createNativeQuery("SELECT CONNECTION_ID()").getSingleResult();
      registry.registerInterposedSynchronization(new BeforeTheCommit(registry, "cut" + session));
    } else if (word.equals("twice")) {
      jms.createProducer().send(jms.createQueue(application + "-replies"), text);
    } else if (word.equals("mark")) {
      context.setRollbackOnly();
    } else if (word.equals("throw") || (text.contains("once") && attempt == 1)) {
      throw new IllegalStateException("The bean fails.", new ArithmeticException("secret " + text));
    }
  }

  /** A lost connection costs no attempt, so the next delivery has the same count. */
  private static boolean isFirstCall(String text) {
    return CALLS.stream().filter(call -> call.startsWith(text + " ")).count() == 1;
  }
}
