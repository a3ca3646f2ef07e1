package io.restante.ctl.session;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.restante.client.error.RestanteClientException;
import io.restante.ctl.terminal.ExitCode;
import io.restante.ctl.terminal.Failure;
import java.util.List;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import picocli.CommandLine.Option;

/**
 * The options that confirm a command which destroys. Without {@code --yes}, the command states its
 * effect, and prints a mark of what it has seen. With this mark, a second run destroys no more.
 *
 * <p>A mark has a hash of what must stay the same, and then the numbers that limit the command,
 * such as {@code 3f2a9c01.23.3}.
 */
public final class Confirmation {
  private static final String MARK = "[0-9a-f]{8}(\\.[0-9]{1,18})*";

  @Option(
      names = "--yes",
      description = "Confirm it. Without this option, the effect is only shown.")
  boolean yes;

  @Option(
      names = "--seen",
      paramLabel = "MARK",
      description = "Do no more than the run without --yes has said. That run prints the mark.")
  String seen;

  public boolean isGiven() {
    return yes;
  }

  /** Returns true if the user gets a statement of the effect, or has got one. */
  public boolean hasStatement() {
    return !yes || seen != null;
  }

  /**
   * Reads what the command would destroy. A missing confirmation has the same exit code with and
   * without a server.
   */
  public <T> T look(String effect, Supplier<T> read) {
    try {
      return read.get();
    } catch (RestanteClientException | Failure unknown) {
      Session.requireYes(
          yes, effect + " For the cause of its unknown extent, use restantectl show.");
      throw unknown;
    }
  }

  /**
   * Requires the confirmation of an effect.
   *
   * @param identity its text must be as at the statement, such as the etag of the resource
   * @param limits the present numbers, which the server can enforce
   * @return the numbers of the statement, or without a mark the present ones
   */
  public List<Long> require(String effect, Object identity, long... limits) {
    String hash =
        UUID.nameUUIDFromBytes(String.valueOf(identity).getBytes(UTF_8)).toString().substring(0, 8);
    String mark =
        hash + LongStream.of(limits).mapToObj(limit -> "." + limit).collect(Collectors.joining());
    String question = effect + " To confirm, add --yes --seen " + mark + ".";
    if (!yes) {
      throw Failure.invalid(question);
    }
    if (seen != null && !seen.matches(MARK)) {
      throw Failure.invalid("--seen needs the mark that this command prints without --yes.");
    }
    List<String> parts = List.of((seen == null ? mark : seen).split("\\.", -1));
    if (!parts.getFirst().equals(hash) || parts.size() != limits.length + 1) {
      throw new Failure(
          ExitCode.REFUSED,
          "REVISION_CONFLICT: It has changed since you looked, so nothing was done. " + question);
    }
    return parts.stream().skip(1).map(Long::valueOf).toList();
  }
}
