package selaras.connector.shop;

import jakarta.inject.Inject;
import jakarta.jms.JMSContext;
import jakarta.servlet.ServletException;
import jakarta.servlet.annotation.WebServlet;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import selaras.connector.jobs.Notes;

/** Commits a row and a message through the {@link CommitGate} that the query names. */
@WebServlet("/held")
public class HeldCommits extends HttpServlet {
  public static final String QUEUE = "held";
  private static final long serialVersionUID = 1;

  @Inject private transient Notes notes;
  @Inject private transient JMSContext jms;

  @Override
  protected void doPut(HttpServletRequest request, HttpServletResponse response) {
    CommitGate.close(request.getQueryString());
  }

  @Override
  protected void doPost(HttpServletRequest request, HttpServletResponse response)
      throws ServletException {
    String gate = request.getQueryString();
    try {
      notes.inTransaction(() -> {
        CommitGate.around(gate.substring(0, gate.indexOf('.')), () -> write(gate));
        return null;
      });
    } catch (Exception e) {
      throw new ServletException(e);
    }
  }

  private void write(String text) {
    notes.add(text);
    jms.createProducer().send(jms.createQueue(QUEUE), text);
  }

  @Override
  protected void doGet(HttpServletRequest request, HttpServletResponse response)
      throws IOException {
    response.getWriter().print(CommitGate.isReached(request.getQueryString()));
  }

  @Override
  protected void doDelete(HttpServletRequest request, HttpServletResponse response) {
    CommitGate.open(request.getQueryString());
  }
}
