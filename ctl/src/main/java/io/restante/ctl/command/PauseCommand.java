package io.restante.ctl.command;

import io.restante.client.http.Request;
import io.restante.client.json.JsonObject;
import io.restante.ctl.api.Address;
import io.restante.ctl.api.Kind;
import io.restante.ctl.session.Action;
import io.restante.ctl.session.Session;
import io.restante.ctl.terminal.ExitCode;
import io.restante.ctl.terminal.Failure;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

@Command(
    name = "pause",
    description = "Pause a queue, a topic, a group, a schedule or the installation.",
    footer = {"  restantectl pause group prices/billing", "  restantectl pause installation"})
class PauseCommand implements Action {
  private static final List<Kind> KINDS =
      List.of(Kind.QUEUE, Kind.TOPIC, Kind.GROUP, Kind.SCHEDULE);

  @Spec CommandSpec command;

  @Parameters(
      index = "0",
      paramLabel = "KIND",
      completionCandidates = Kinds.class,
      description = "${COMPLETION-CANDIDATES}.")
  String kind;

  @Parameters(
      index = "1",
      arity = "0..1",
      paramLabel = "NAME",
      description = "For a group: TOPIC/GROUP.")
  String name;

  @Command(
      name = "resume",
      description = "End a pause.",
      footer = {"  restantectl resume group prices/billing", "  restantectl resume installation"})
  static final class Resume extends PauseCommand {}

  static final class Kinds extends CompletionCandidates {
    Kinds() {
      super(KINDS, "installation");
    }
  }

  @Override
  public ExitCode run(Session session) {
    String verb = command.name();
    if (kind.equals("installation") != (name == null)) {
      throw Failure.invalid(
          "Write: restantectl %s KIND NAME, or: restantectl %s installation".formatted(verb, verb));
    }
    String subject = "the installation";
    Request request = Request.post("/admin/dispatch/" + verb);
    if (name != null) {
      Address address = Address.named(Kind.among(KINDS, kind), session.domain(), name);
      subject = address.toString();
      request = address.post('/' + verb);
    }
    session.api().call(request);
    boolean paused = verb.equals("pause");
    session.result(
        JsonObject.of("paused", paused), (paused ? "Paused " : "Resumed ") + subject + ".");
    return ExitCode.OK;
  }
}
