package io.restante.protocol.resource;

import static org.assertj.core.api.Assertions.assertThat;

import io.restante.amqp.ManualThreads;
import io.restante.engine.pipeline.RequestDecision;
import io.restante.error.ErrorCode;
import io.restante.error.RestanteException;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/** The commands of the fake services. Each succeeds soon, unless the test holds its kind. */
public final class Commands {
  /** The kinds of commands. Four have the name of their settlement. */
  public enum Kind {
    RECEIVE,
    ACK,
    NACK,
    RENEW,
    RELEASE,
    SEND,
    COMMIT
  }

  private final ManualThreads threads;
  private final Set<Kind> holding = EnumSet.noneOf(Kind.class);
  private final List<Command<?>> held = new ArrayList<>();

  public Commands(ManualThreads threads) {
    this.threads = threads;
  }

  /** A command in flight. Its commit and its answer are separate, so events can come between. */
  public final class Command<T> {
    private final Kind kind;
    private final Supplier<T> work;
    private final CompletableFuture<RequestDecision<T>> answered = new CompletableFuture<>();
    private RequestDecision<T> decision;

    private Command(Kind kind, Supplier<T> work) {
      this.kind = kind;
      this.work = work;
    }

    /** Applies the command, unless that has happened. The connection does not learn of it. */
    public void commit() {
      if (decision == null) {
        decision = RequestDecision.from(work);
      }
    }

    public boolean isCommitted() {
      return decision != null;
    }

    /** Commits, and answers the connection. */
    public void finish() {
      commit();
      answer();
    }

    /** Answers with an error. After {@link #commit}, the effect stays. */
    public void fail(ErrorCode code) {
      decision =
          RequestDecision.refused(new RestanteException(code, "The test refuses the command."));
      answer();
    }

    private void answer() {
      held.remove(this);
      answered.complete(decision);
      threads.run();
    }
  }

  /** Lets later commands of these kinds wait for the test. */
  public void hold(Kind... kinds) {
    holding.addAll(List.of(kinds));
  }

  /** Finishes the held commands in their order, and holds no more. */
  public void resume() {
    holding.clear();
    List.copyOf(held).forEach(Command::finish);
  }

  /** Returns the held commands, the oldest first. */
  public List<Command<?>> held() {
    return List.copyOf(held);
  }

  /** Returns the held command of a kind. Fails unless there is exactly one. */
  public Command<?> only(Kind kind) {
    List<Command<?>> found = held.stream().filter(command -> command.kind == kind).toList();
    assertThat(found).as("held commands of the kind %s", kind).hasSize(1);
    return found.get(0);
  }

  <T> CompletionStage<T> run(Kind kind, Supplier<T> work) {
    Command<T> command = new Command<>(kind, work);
    if (holding.contains(kind)) {
      held.add(command);
    } else {
      threads.execute(command::finish);
    }
    return command.answered.thenApply(RequestDecision::require);
  }
}
