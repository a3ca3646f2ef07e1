package io.restante.ctl.session;

import io.restante.client.json.JsonObject;
import io.restante.ctl.terminal.ExitCode;
import io.restante.ctl.terminal.Failure;
import io.restante.ctl.terminal.Input;
import io.restante.ctl.terminal.Terminal;
import io.restante.ctl.terminal.Texts;
import io.restante.identifier.Identifiers;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Collections;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;

/** The file with the named connections of a user. Only this user can read it. */
public final class Contexts {
  private static final int LARGEST_FILE = 1 << 20;

  private final Optional<Path> file;
  private final Map<String, Context> all = new TreeMap<>();
  private String current;

  public Contexts(Terminal terminal) {
    file =
        terminal
            .variable("RESTANTE_CONTEXTS_FILE")
            .or(() -> directory(terminal).map(config -> config + "/restante/contexts.json"))
            .map(name -> terminal.path(name).toAbsolutePath());
    file.filter(Files::exists)
        .ifPresent(found -> read(terminal.read(found.toString(), LARGEST_FILE)));
  }

  public Map<String, Context> all() {
    return Collections.unmodifiableMap(all);
  }

  /** Returns the name of the context for commands that name no server. */
  public Optional<String> current() {
    return Optional.ofNullable(current);
  }

  public Context require(String name) {
    if (!all.containsKey(name)) {
      throw Failure.invalid(
          "There is no context %s. %s"
              .formatted(
                  name,
                  all.isEmpty()
                      ? "See: restantectl context add --help"
                      : Texts.suggestion(name, all.keySet())));
    }
    return all.get(name);
  }

  public void put(String name, Context context) {
    all.put(Identifiers.require("The name of a context", name), context);
    save();
  }

  /** Chooses the current context, or with null none. */
  public void use(String name) {
    if (name != null) {
      require(name);
    }
    current = name;
    save();
  }

  public void remove(String name) {
    require(name);
    all.remove(name);
    use(name.equals(current) ? null : current);
  }

  private static Optional<String> directory(Terminal terminal) {
    return terminal
        .variable("XDG_CONFIG_HOME")
        .or(() -> terminal.variable("HOME").map(home -> home + "/.config"))
        .or(() -> terminal.variable("APPDATA"));
  }

  private void read(Input input) {
    try {
      JsonObject saved = JsonObject.parse(input.text());
      JsonObject contexts = saved.object("contexts");
      current = saved.text("current");
      for (String name : contexts.names()) {
        Context context = Context.of(contexts.object(name));
        Objects.requireNonNull(context.url());
        Objects.requireNonNullElse(context.token(), context.tokenFile());
        all.put(name, context);
      }
    } catch (RuntimeException malformed) {
      // Its message may quote a token.
      throw Failure.invalid(input.name() + " is no file of contexts. Correct it, or delete it.");
    }
  }

  /** Replaces the file in one step. If two commands change it at once, the last one wins. */
  private void save() {
    Path target = file.orElseThrow(() -> Failure.invalid("Set HOME or RESTANTE_CONTEXTS_FILE."));
    JsonObject contexts = JsonObject.EMPTY;
    for (Map.Entry<String, Context> each : all.entrySet()) {
      Context context = each.getValue();
      contexts =
          contexts.with(each.getKey(), context.withoutToken().with("token", context.token()));
    }
    try {
      // Only its owner can read a temporary file.
      Path draft =
          Files.createTempFile(Files.createDirectories(target.getParent()), "contexts", ".new");
      try {
        Files.writeString(
            draft, JsonObject.of("current", current).with("contexts", contexts) + "\n");
        Files.move(draft, target, StandardCopyOption.ATOMIC_MOVE);
      } finally {
        Files.deleteIfExists(draft);
      }
    } catch (IOException e) {
      throw new Failure(ExitCode.OUTPUT, target + " cannot be written. Check its directory.");
    }
  }
}
