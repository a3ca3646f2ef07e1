package io.restante.test.operator;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Each dialog of the console that writes has an {@link OutdatedDialog}, or a reason for none. */
class DialogCasesTest {

  private static final Path SCRIPTS = Path.of("../console/src/main/webapp/js");

  /** The start of a function at the top of a file, or the request of an action. */
  private static final Pattern FUNCTION_OR_CALL =
      Pattern.compile("(?m)^(?:export )?function (\\w+)|^ +call[:,(]");

  /** A function is listed once for each of its dialogs. */
  private static final Map<String, String> WITHOUT_A_CASE =
      Map.of(
          "Another dialog of its function has a case, and the same precondition.",
          "forwards.forwardActions forwards.forwardActions pushes.pushActions schedules.changeSchedule"
              + " schedules.replaceItem new-group.createGroup",
          "The request has a revision, a generation or a position as its own precondition.",
          "collection.Records mailboxes.discardSender mailboxes.shortenRetention"
              + " principals.editGrants principals.removeGrant queues.messageActions"
              + " sagas.sagaActions sagas.sagaActions topics.purgeTopic topics.seekGroup",
          "The request names its objects by their ids or sequences.",
          "inbox.actionsOf inbox.actionsOf installation.closeConnection installation.endCommit"
              + " installation.retryOutboxEvent mailboxes.discardEnvelope"
              + " mailboxes.quarantineActions mailboxes.quarantineActions"
              + " mailboxes.quarantineEnvelope principals.disablePrincipal"
              + " principals.erasePrincipal principals.issueToken principals.revokeToken"
              + " queues.stopRedrive topics.replayGroup",
          "The request has the number that was shown as its limit.",
          "queues.redriveQueue queues.returnCopies topics.deadEventActions",
          "The request only adds, and replaces nothing.",
          "principals.createPrincipal schedules.createSchedule schedules.scheduleActions"
              + " schedules.scheduleActions sending.sending sending.submitEnvelope",
          "The request asks for a state, whatever the state was before.",
          "installation.confirmRestore installation.pauseDispatch installation.resumeDispatch"
              + " resources.checkAndRepair resources.checkAndRepair resources.pauseOrResume"
              + " schedules.pauseSchedule");

  @Test
  void eachDialogHasACaseOrAReason() throws IOException {
    Stream<String> withCases =
        Stream.of(OutdatedDialog.values()).map(each -> each.function).distinct();
    Stream<String> withReasons =
        WITHOUT_A_CASE.values().stream().flatMap(names -> Stream.of(names.split(" ", -1)));

    assertThat(dialogs())
        .containsExactlyInAnyOrderElementsOf(Stream.concat(withCases, withReasons).toList());
  }

  /** Returns {@code file.function} for each action. */
  private static List<String> dialogs() throws IOException {
    List<String> dialogs = new ArrayList<>();
    try (Stream<Path> files = Files.walk(SCRIPTS)) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        String function = "";
        Matcher found = FUNCTION_OR_CALL.matcher(Files.readString(file));
        while (found.find()) {
          if (found.group(1) == null) {
            dialogs.add(file.getFileName().toString().replace(".js", ".") + function);
          } else {
            function = found.group(1);
          }
        }
      }
    }
    return dialogs;
  }
}
