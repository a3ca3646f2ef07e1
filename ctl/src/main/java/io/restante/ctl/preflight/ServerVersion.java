package io.restante.ctl.preflight;

import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A version of MariaDB. */
record ServerVersion(int major, int minor, int patch) {
  private static final Pattern TEXT = Pattern.compile("(\\d+)\\.(\\d+)\\.(\\d+).*MariaDB.*");

  /**
   * The first version of each long-term series in which {@code mariadb-backup} works under load.
   */
  private static final List<ServerVersion> FOR_BACKUPS =
      List.of(
          new ServerVersion(10, 11, 19),
          new ServerVersion(11, 4, 13),
          new ServerVersion(11, 8, 9),
          new ServerVersion(12, 3, 3));

  /** Returns nothing for another product. */
  static Optional<ServerVersion> parse(String text) {
    Matcher parts = TEXT.matcher(text);
    return parts.matches()
        ? Optional.of(
            new ServerVersion(
                Integer.parseInt(parts.group(1)),
                Integer.parseInt(parts.group(2)),
                Integer.parseInt(parts.group(3))))
        : Optional.empty();
  }

  boolean isSupported() {
    return series() >= 1011;
  }

  /** Returns the nearest version whose backups work, or nothing if those of this version do. */
  Optional<ServerVersion> upgradeForBackups() {
    return FOR_BACKUPS.stream()
        .filter(fixed -> fixed.series() >= series())
        .findFirst()
        .filter(fixed -> fixed.series() > series() || fixed.patch > patch);
  }

  private int series() {
    return major * 100 + minor;
  }

  @Override
  public String toString() {
    return major + "." + minor + "." + patch;
  }
}
