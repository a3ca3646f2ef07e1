package io.restante.test.jms.moved;

import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.Queue;
import jakarta.jms.Topic;
import jakarta.servlet.ServletException;
import jakarta.servlet.annotation.WebServlet;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.util.List;
import javax.naming.InitialContext;
import javax.naming.NamingException;

/** Fills and browses the queue of Artemis that has the name of the application. */
@WebServlet("/*")
public class ArtemisServlet extends HttpServlet {
  private static final long serialVersionUID = 1L;

  @Override
  protected void service(HttpServletRequest request, HttpServletResponse response)
      throws IOException, ServletException {
    response.setContentType("text/plain;charset=UTF-8");
    try {
      response.getWriter().print(String.join("\n", answer(request)));
    } catch (JMSException | NamingException e) {
      throw new ServletException(e);
    }
  }

  @SuppressWarnings("BanJNDI") // The names are those of the test.
  private static List<String> answer(HttpServletRequest request)
      throws JMSException, NamingException {
    String name = "java:" + request.getContextPath();
    String path = request.getPathInfo();
    Queue queue = InitialContext.doLookup(name);
    Topic topic = InitialContext.doLookup(name + "-topic");
    ConnectionFactory factory =
        InitialContext.doLookup(
            path.equals("/compressed") ? name + "-compressing" : "java:/ConnectionFactory");
    try (JMSContext jms = factory.createContext(JMSContext.SESSION_TRANSACTED)) {
      Samples samples = new Samples(jms, queue);
      switch (path) {
        case "/bodies", "/compressed" -> samples.bodies();
        case "/headers" -> samples.headers(InitialContext.doLookup(name + "-replies"), topic);
        case "/dead-letters" -> samples.deadLetters(topic);
        case "/backlog" -> samples.backlog(number(request, "from"), number(request, "count"));
        case "/texts" -> samples.texts(number(request, "count"), number(request, "length"));
        case "/waiting" -> {
          return withoutPrefixes(Descriptions.ofAll(jms.createBrowser(queue)));
        }
        case "/received" -> {
          return DescribingBean.RECEIVED;
        }
        default -> throw new IllegalArgumentException(path);
      }
      jms.commit();
      return withoutPrefixes(samples.sent());
    }
  }

  /** Whether Artemis shows the prefix of a destination depends on where the object comes from. */
  private static List<String> withoutPrefixes(List<String> descriptions) {
    return descriptions.stream()
        .map(message -> message.replaceAll("=(queue|topic):jms[.](queue|topic)[.]", "=$1:"))
        .toList();
  }

  private static int number(HttpServletRequest request, String name) {
    return Integer.parseInt(request.getParameter(name));
  }
}
