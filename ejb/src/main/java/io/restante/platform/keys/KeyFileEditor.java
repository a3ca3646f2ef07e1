package io.restante.platform.keys;

import io.restante.platform.config.ConfigurationException;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;

/**
 * Creates and changes a key file from the command line. The operations guide has the procedure. The
 * command prints the ids of keys, but never a key. The server reads the file when it starts.
 */
public final class KeyFileEditor {
  static final int DONE = 0;
  static final int REFUSED = 1;
  static final int MISUSED = 2;

  private static final String USAGE =
      """
      Usage: restante keys FILE create
                           FILE list
                           FILE add encryption|hashing
                           FILE primary encryption|hashing KEY
                           FILE remove encryption|hashing KEY
      """;

  private final Path file;
  private final PrintStream out;

  private KeyFileEditor(Path file, PrintStream out) {
    this.file = file;
    this.out = out;
  }

  /** Runs a command line. Returns the exit status. */
  public static int run(List<String> arguments, PrintStream out) {
    try {
      return arguments.size() < 2
          ? misused(out)
          : new KeyFileEditor(Path.of(arguments.get(0)), out).run(arguments);
    } catch (NumberFormatException e) {
      out.println("The id of a key is a whole number. The command list prints the ids.");
      return REFUSED;
    } catch (ConfigurationException | IllegalArgumentException e) {
      out.println(e.getMessage());
      return REFUSED;
    } catch (IOException e) {
      out.println("The file cannot be replaced. It is unchanged. Reason: " + e);
      return REFUSED;
    }
  }

  private int run(List<String> arguments) throws IOException {
    if (arguments.size() == 2 && arguments.get(1).equals("create")) {
      return create();
    }
    if (!Files.isRegularFile(file)) {
      throw new IllegalArgumentException("There is no file " + file + ".");
    }
    String command = arguments.get(1);
    int names = command.equals("list") ? 2 : command.equals("add") ? 3 : 4;
    if (arguments.size() != names) {
      return misused(out);
    }
    KeyFile keys = KeyFile.read(file);
    switch (command) {
      case "list" -> print(keys);
      case "add" -> replace(keys.add(purpose(arguments)));
      case "primary" -> replace(keys.makePrimary(purpose(arguments), id(arguments)));
      case "remove" -> remove(keys, purpose(arguments), id(arguments));
      default -> {
        return misused(out);
      }
    }
    return DONE;
  }

  private int create() {
    if (Files.exists(file)) {
      throw new IllegalArgumentException(file + " exists. It is unchanged.");
    }
    print(KeyFile.create(file));
    return DONE;
  }

  /**
   * Keeps the former file first, because this command cannot know whether rows still need the key.
   * Its name has the key, so that the next removal does not overwrite it.
   */
  private void remove(KeyFile keys, KeyPurpose purpose, long id) throws IOException {
    KeyFile remaining = keys.remove(purpose, id);
    Path real = file.toRealPath();
    Path former = real.resolveSibling(real.getFileName() + ".with-" + purpose.field() + "-" + id);
    keys.replace(former, Files.getOwner(real));
    replace(remaining);
    out.println("The former file, with the removed key, is " + former);
    out.println(
        "Delete it when all nodes have started with the new file, and no backup of the database"
            + " needs the key.");
  }

  private void replace(KeyFile keys) throws IOException {
    keys.replace(file.toRealPath());
    print(keys);
  }

  private void print(KeyFile keys) {
    for (KeyPurpose purpose : KeyPurpose.values()) {
      keys.entries(purpose)
          .forEach(
              key ->
                  out.println(
                      purpose.field() + " " + key.id() + (key.primary() ? " primary" : "")));
    }
  }

  private static KeyPurpose purpose(List<String> arguments) {
    String name = arguments.get(2);
    return Arrays.stream(KeyPurpose.values())
        .filter(purpose -> purpose.field().equals(name))
        .findFirst()
        .orElseThrow(
            () -> new IllegalArgumentException("Keys are for encryption or hashing, not " + name));
  }

  private static long id(List<String> arguments) {
    return Long.parseLong(arguments.get(3));
  }

  private static int misused(PrintStream out) {
    out.print(USAGE);
    return MISUSED;
  }
}
