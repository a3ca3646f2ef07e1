package io.restante.driver;

import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.mariadb.jdbc.message.ClientMessage;
import org.mariadb.jdbc.message.client.PreparePacket;
import org.mariadb.jdbc.message.client.RedoableWithPrepareClientMessage;

/** What the driver reads from the text of a statement. */
final class SqlText {
  /** Restante begins its statements with this comment in the transaction of an application. */
  static final String OF_RESTANTE = "/* restante */ ";

  /** Connector/J begins a statement so if it has a timeout, or a limit of rows. */
  static final String WITH_LIMITS = "SET STATEMENT ";

  private static final String PREPARE = "PREPARE ";

  private static final Pattern VERB =
      Pattern.compile(
          "(?s)(?:SET STATEMENT .*? FOR )?(?:[\\s({]++|/\\*.*?\\*/|(?:--|#)[^\\n]*+)*+(\\w*)");

  private SqlText() {}

  /** Returns the SQL of a message. It is empty for a ping, and for a change of the schema. */
  static String of(ClientMessage message) {
    if (message instanceof RedoableWithPrepareClientMessage prepared) {
      return prepared.getCommand();
    }
    String text = message.description();
    if (text == null) {
      return "";
    }
    return message instanceof PreparePacket ? text.substring(PREPARE.length()) : text;
  }

  /** Returns the first word of a statement after its comments, in capitals. */
  static String verb(String sql) {
    Matcher start = VERB.matcher(sql);
    return start.lookingAt() ? start.group(1).toUpperCase(Locale.ROOT) : "";
  }
}
