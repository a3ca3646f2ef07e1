package io.restante.engine.resource;

import io.restante.platform.keys.Sha256;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The text of a cursor that also carries the total of its list, so that only the first page counts.
 *
 * <p>Another caller may use the cursor, and may see other items. So the total is valid only for the
 * <i>selection</i> that was counted: a text that differs if the grants or the filters differ.
 *
 * <p>The total follows the name of the last item, after a space. No name has a space.
 *
 * @param position ends with a name
 * @param total null if the list must be counted
 */
public record CountedPosition(String position, Long total) {
  private static final int HASH_BYTES = 8;
  private static final Pattern COUNTED = Pattern.compile("(.+) (\\d+) (\\p{XDigit}{16})");

  /** Returns the position in a {@link #text}, or in a text without a total. */
  public static CountedPosition parse(String text, String selection) {
    Matcher parts = COUNTED.matcher(text);
    if (!parts.matches()) {
      return new CountedPosition(text, null);
    }
    boolean isOfSelection = parts.group(3).equals(hash(selection));
    return new CountedPosition(parts.group(1), isOfSelection ? Long.valueOf(parts.group(2)) : null);
  }

  /** Returns the text for a cursor. The total must be known. */
  public String text(String selection) {
    return position + " " + total + " " + hash(selection);
  }

  private static String hash(String selection) {
    byte[] hash = Sha256.newDigest().digest(selection.getBytes(StandardCharsets.UTF_8));
    return HexFormat.of().formatHex(hash, 0, HASH_BYTES);
  }
}
