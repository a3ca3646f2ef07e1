package io.restante.ctl.preflight;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The privileges of the database user. {@code SHOW GRANTS} also has those of its default role. */
final class Rights {
  private static final Pattern GRANT =
      Pattern.compile("GRANT (.+?) ON (?:\\*|[`\"](.+?)[`\"])\\.(\\*|[`\"].+?[`\"]) TO .*");
  private static final String ALL = "ALL PRIVILEGES";
  private static final String ADVICE =
      " Grant ALL on it. Or grant SELECT, INSERT, UPDATE and DELETE, run the SQL of"
          + " \"restantectl schema\", and set RESTANTE_DB_MIGRATE=off.";

  private final Set<String> global = new HashSet<>();
  private final Set<String> ofDatabase = new HashSet<>();
  private boolean ofTables;

  /**
   * @param grants these lines have the hash of the password, so no finding quotes them
   */
  Rights(List<String> grants, String database) {
    for (String line : grants) {
      Matcher grant = GRANT.matcher(line);
      if (!grant.matches()) {
        continue;
      }
      List<String> privileges = List.of(grant.group(1).split(", ", -1));
      if (grant.group(2) == null) {
        global.addAll(privileges);
      } else if (database.matches(regex(grant.group(2))) && grant.group(3).equals("*")) {
        ofDatabase.addAll(privileges);
      } else {
        ofTables |= database.equals(grant.group(2));
      }
    }
    ofDatabase.addAll(global);
  }

  void check(boolean migrates, Findings findings) {
    List<String> missing = new ArrayList<>(List.of("SELECT", "INSERT", "UPDATE", "DELETE"));
    if (migrates) {
      missing.addAll(List.of("CREATE", "ALTER", "INDEX", "DROP"));
    }
    missing.removeIf(right -> ofDatabase.contains(right) || ofDatabase.contains(ALL));
    String lacks = "The user lacks " + String.join(", ", missing) + " on the database.";
    if (missing.isEmpty()) {
      findings.ok("rights", "The user has the rights that it needs.");
    } else if (ofTables) {
      findings.warn("rights", lacks + " Its rights on single tables are not checked.");
    } else {
      findings.fail("rights", lacks + ADVICE);
    }
    if (Stream.of(ALL, "SUPER", "READ_ONLY ADMIN").anyMatch(global::contains)) {
      findings.warn(
          "rights", "The user can write to a read-only server. Revoke SUPER and READ_ONLY ADMIN.");
    }
  }

  /** A grant names databases with the wildcards of LIKE. */
  private static String regex(String like) {
    return Pattern.compile("\\\\?.")
        .matcher(like)
        .results()
        .map(
            part ->
                switch (part.group()) {
                  case "%" -> ".*";
                  case "_" -> ".";
                  default -> Pattern.quote(like.substring(part.end() - 1, part.end()));
                })
        .collect(Collectors.joining());
  }
}
