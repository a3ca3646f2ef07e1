package io.restante.keys;

import io.restante.platform.keys.KeyFileEditor;
import java.util.List;

/** Starts the {@link KeyFileEditor}. Scripts of administrators name this class and its package. */
public final class KeyFileCommand {
  private KeyFileCommand() {}

  public static void main(String[] arguments) {
    System.exit(KeyFileEditor.run(List.of(arguments), System.out));
  }
}
