package io.restante.test.start;

import jakarta.ejb.EJB;
import jakarta.servlet.annotation.WebServlet;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.util.stream.IntStream;

/** An application whose asynchronous calls occupy the server's pool for EJBs, until a DELETE. */
@WebServlet("/calls")
public class BusyApplication extends HttpServlet {
  private static final long serialVersionUID = 1L;

  @EJB private transient SlowReports reports;

  @Override
  protected void doPost(HttpServletRequest request, HttpServletResponse response) {
    IntStream.range(0, 900).forEach(i -> reports.write());
  }

  @Override
  protected void doDelete(HttpServletRequest request, HttpServletResponse response) {
    SlowReports.END.complete(null);
  }
}
