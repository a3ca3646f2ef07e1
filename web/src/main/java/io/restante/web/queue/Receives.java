package io.restante.web.queue;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.restante.engine.notification.WaitingClient;
import io.restante.error.ValidationFailedException;
import io.restante.web.call.Call;
import io.restante.web.connection.SlowClients;
import io.restante.web.error.Problem;
import io.restante.web.error.ProblemMapper;
import io.restante.web.request.Authentication;
import io.restante.web.request.ClientPresence;
import io.restante.web.request.Items;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.core.Response;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import java.util.function.Function;

/** The receives of queues and groups, which can acknowledge earlier deliveries first. */
@ApplicationScoped
public class Receives {
  private static final int LONGEST_WAIT = 25;

  @Inject private Settlements settlements;
  @Inject private Authentication authentication;

  /** The fields that the receives of queues and groups share. All can be null. */
  public interface Body {
    List<String> ack();

    String requestId();

    Integer waitSeconds();
  }

  /** Receives from one queue or group. */
  public interface Receiver<P> {
    CompletionStage<P> receive(Duration wait, WaitingClient client);
  }

  /** The problem document of a refused receive, with the results of its acknowledgements. */
  record Refused(List<SettleView.Item> acks, @JsonUnwrapped Problem problem) {}

  /**
   * Acknowledges, and then receives. Both commands enter the lane of the resource one after the
   * other, so they share a transaction.
   *
   * @param view makes the response of the results of the acknowledgements and the page
   */
  public <P> CompletionStage<Response> run(
      Call call,
      Body body,
      Settlements.Settler settler,
      Receiver<P> receiver,
      BiFunction<List<SettleView.Item>, P, Object> view) {
    Duration wait = longestWait(body);
    List<String> tokens = body.ack();
    if (tokens != null && tokens.size() > Items.MAX) {
      throw new ValidationFailedException("ack", "must have at most " + Items.MAX + " tokens");
    }
    CompletionStage<List<SettleView.Item>> acks =
        tokens == null || tokens.isEmpty()
            ? CompletableFuture.completedStage(tokens == null ? null : List.of())
            : settlements.acknowledge(call.facts(), tokens, body.requestId(), settler);
    return receiver
        .receive(wait, client(call))
        .handle(
            (page, failure) ->
                acks.thenApply(
                    items ->
                        failure == null
                            ? Response.ok(view.apply(items, page)).build()
                            : refused(items, failure, call.facts().requestId())))
        .thenCompose(Function.identity());
  }

  private static Duration longestWait(Body body) {
    int seconds = body.waitSeconds() == null ? 0 : body.waitSeconds();
    if (seconds < 0 || seconds > LONGEST_WAIT) {
      throw new ValidationFailedException("waitSeconds", "must be 0 to " + LONGEST_WAIT);
    }
    return Duration.ofSeconds(seconds);
  }

  private static Response refused(List<SettleView.Item> acks, Throwable failure, String requestId) {
    Problem problem = Problem.of(ProblemMapper.refusal(failure, requestId), requestId);
    return ProblemMapper.response(problem, new Refused(acks, problem)).build();
  }

  /** Returns the client of the current request. */
  Client client(Call call) {
    return new Client(authentication.tokenCheck(call.http()));
  }

  /** The client of one request. */
  static final class Client implements WaitingClient {
    private final ClientPresence presence = ClientPresence.current();
    private final CompletionStage<Void> answered = SlowClients.whenAnswered();
    private final Runnable tokenCheck;
    private volatile boolean holdsMemory;

    private Client(Runnable tokenCheck) {
      this.tokenCheck = tokenCheck;
    }

    @Override
    public void authenticate() {
      tokenCheck.run();
    }

    @Override
    public boolean isThere() {
      return presence.isThere();
    }

    @Override
    public void holds(Runnable freeMemory) {
      holdsMemory = true;
      answered.thenRun(freeMemory);
    }

    /** Returns true if the response has a large message. Its memory is free after the response. */
    boolean holdsMemory() {
      return holdsMemory;
    }
  }
}
