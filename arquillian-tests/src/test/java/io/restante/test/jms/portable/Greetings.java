package io.restante.test.jms.portable;

import jakarta.annotation.Resource;
import jakarta.inject.Inject;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSDestinationDefinition;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.Queue;
import jakarta.jms.TextMessage;
import jakarta.jms.Topic;
import jakarta.servlet.annotation.WebServlet;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.naming.InitialContext;
import javax.naming.NamingException;

/** Sends to a queue and a topic that it defines itself, and shows what the beans have received. */
@JMSDestinationDefinition(
    name = "java:/queue/greetings",
    interfaceName = "jakarta.jms.Queue",
    destinationName = "GreetingsQueue")
@JMSDestinationDefinition(
    name = "java:/topic/greetings",
    interfaceName = "jakarta.jms.Topic",
    destinationName = "GreetingsTopic")
@WebServlet("/greetings")
public class Greetings extends HttpServlet {
  private static final long serialVersionUID = 1L;
  private static final List<String> RECEIVED = new CopyOnWriteArrayList<>();

  @Inject private transient JMSContext jms;

  @Resource(lookup = "java:/queue/greetings")
  private transient Queue queue;

  @Resource(lookup = "java:/topic/greetings")
  private transient Topic topic;

  @Override
  protected void doPost(HttpServletRequest request, HttpServletResponse response) {
    jms.createProducer()
        .send(request.getParameter("topic") == null ? queue : topic, request.getParameter("text"));
  }

  @Override
  protected void doGet(HttpServletRequest request, HttpServletResponse response)
      throws IOException {
    response.setContentType("text/plain;charset=UTF-8");
    RECEIVED.forEach(response.getWriter()::println);
  }

  @SuppressWarnings("BanJNDI") // The names are those of the definitions.
  static void note(String source, Message message) {
    try {
      Object bound = InitialContext.doLookup("java:/" + source + "/greetings");
      RECEIVED.add(
          (bound.equals(message.getJMSDestination()) ? source : "another destination")
              + " "
              + ((TextMessage) message).getText());
    } catch (JMSException | NamingException e) {
      throw new IllegalStateException(e);
    }
  }
}
