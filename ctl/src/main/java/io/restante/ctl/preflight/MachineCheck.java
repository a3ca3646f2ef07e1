package io.restante.ctl.preflight;

import io.restante.ctl.terminal.Failure;
import io.restante.ctl.terminal.Json;
import io.restante.ctl.terminal.Terminal;
import io.restante.server.NodeVariables;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** Checks the files and the remaining variables, with the rights of the caller. */
public final class MachineCheck {
  private static final String KEYS = "key file";
  private static final int LARGEST_FILE = 1 << 20;

  private final Variables variables;
  private final Findings findings;
  private final Terminal terminal;

  public MachineCheck(Variables variables, Findings findings, Terminal terminal) {
    this.variables = variables;
    this.findings = findings;
    this.terminal = terminal;
  }

  public void run() {
    try {
      keyFile(variables.get("RESTANTE_KEYS_FILE", null));
    } catch (Failure | IOException unreadable) {
      findings.fail(KEYS, Failure.reason(unreadable) + " Run preflight as the user of the server.");
    }
    if (variables.has("RESTANTE_TLS_KEYSTORE")) {
      keystore(variables.get("RESTANTE_TLS_KEYSTORE", null));
    }
    if (variables.has("RESTANTE_ADMIN_TOKEN")) {
      findings.require(
          variables.get("RESTANTE_ADMIN_TOKEN", "").strip().matches("rst_\\S{20,}"),
          "admin token",
          "RESTANTE_ADMIN_TOKEN is set.",
          "It must be rst_ and at least 20 characters.");
    }
    String node = variables.get("RESTANTE_NODE", "1").strip();
    findings.require(
        node.length() <= NodeVariables.LONGEST_NODE,
        "node",
        "The name of the node is " + node + ".",
        "RESTANTE_NODE can have at most " + NodeVariables.LONGEST_NODE + " characters.");
    if (variables.has("RESTANTE_DATA_DIR")) {
      Path data = terminal.path(variables.get("RESTANTE_DATA_DIR", "")).toAbsolutePath();
      creatable("data directory", data, "The node keeps its files in " + data + ".");
    }
  }

  private void keyFile(String name) throws IOException {
    if (name == null) {
      findings.fail(KEYS, "Set RESTANTE_KEYS_FILE to the path of the key file.");
      return;
    }
    Path file = terminal.path(name).toAbsolutePath();
    boolean creates = variables.flag("RESTANTE_KEYS_CREATE", false);
    if (Files.notExists(file)) {
      missingKeyFile(file, creates);
      return;
    }
    String text = terminal.read(file.toString(), LARGEST_FILE).text();
    if (!(Json.fault(text).isEmpty()
        && Json.read(text) instanceof Map<?, ?> keysets
        // Files of early releases have the former name of the first keyset.
        && (isKeyset(keysets.get("encryption")) || isKeyset(keysets.get("sealing")))
        && isKeyset(keysets.get("hashing")))) {
      findings.fail(KEYS, file + " is no key file of Restante. Restore it from its backup.");
      return;
    }
    String mode = PosixFilePermissions.toString(Files.getPosixFilePermissions(file));
    findings.recommend(
        // Kubernetes gives a Secret to the group of the pod.
        mode.endsWith("------")
            || (mode.equals("r--r-----") && variables.has("KUBERNETES_SERVICE_HOST")),
        KEYS,
        file + " has both keysets, and the mode " + mode + ".",
        "Other users must not read it: chmod 600.");
    if (creates) {
      findings.warn(KEYS, "The key file exists. Remove RESTANTE_KEYS_CREATE.");
    }
  }

  private void missingKeyFile(Path file, boolean creates) {
    if (!creates) {
      findings.fail(
          KEYS,
          file
              + " does not exist. Copy it from another node or its backup. For the very first"
              + " start, set RESTANTE_KEYS_CREATE=true, or run: restante keys FILE create");
      return;
    }
    creatable(KEYS, file, "The first start will create " + file + ".");
  }

  private static boolean isKeyset(Object value) {
    return value instanceof Map<?, ?> keyset
        && keyset.get("key") instanceof List<?> keys
        && keys.stream()
            .anyMatch(
                each ->
                    each instanceof Map<?, ?> key
                        && key.containsKey("keyData")
                        && Objects.equals(key.get("keyId"), keyset.get("primaryKeyId")));
  }

  private void keystore(String name) {
    try {
      byte[] content = terminal.read(name, LARGEST_FILE).bytes();
      KeyStore store = KeyStore.getInstance("PKCS12");
      store.load(
          new ByteArrayInputStream(content),
          variables.get("RESTANTE_TLS_PASSWORD", "").toCharArray());
      boolean hasKey = false;
      for (String alias : Collections.list(store.aliases())) {
        hasKey |= store.isKeyEntry(alias);
      }
      findings.require(
          hasKey, "keystore", name + " opens with its password.", "But it has no private key.");
    } catch (Failure unreadable) {
      findings.fail("keystore", unreadable.getMessage());
    } catch (IOException | GeneralSecurityException e) {
      findings.fail("keystore", name + " is no PKCS 12 file, or RESTANTE_TLS_PASSWORD is wrong.");
    }
  }

  private void creatable(String check, Path path, String found) {
    Path directory = path;
    while (Files.notExists(directory)) {
      directory = directory.getParent();
    }
    findings.require(
        Files.isDirectory(directory) && Files.isWritable(directory),
        check,
        found,
        "But this user cannot create a file in " + directory + ".");
  }
}
