package io.restante.server;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;

/**
 * The account for the management console of a server.
 *
 * @param name the name of the user
 * @param password the password, which is random
 */
record ManagementUser(String name, String password) {

  static final String PASSWORD_FILE = "console-password";

  private static final String REALM = "ManagementRealm";

  /**
   * Returns the account of the server with this base directory. The directory keeps the password.
   */
  static ManagementUser of(Path base) {
    return new ManagementUser("admin", SecretFile.readOrCreate(base.resolve(PASSWORD_FILE), ""));
  }

  /** Writes the same file as WildFly's {@code add-user.sh}. */
  void writeTo(Path configuration) {
    SecretFile.write(
        configuration.resolve("mgmt-users.properties"),
        "#$REALM_NAME=" + REALM + "$\n" + name + "=" + hash() + "\n");
  }

  /** Returns the digest that WildFly's management protocol requires. */
  private String hash() {
    try {
      byte[] text = (name + ":" + REALM + ":" + password).getBytes(StandardCharsets.UTF_8);
      return HexFormat.of().formatHex(MessageDigest.getInstance("MD5").digest(text));
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException(e);
    }
  }
}
