package io.restante.language;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/**
 * Finds words in the code and the documentation that make readers guess. CONTRIBUTING.md has the
 * rules for texts.
 */
class PlainEnglishTest {
  private static final Pattern WORDS =
      Pattern.compile(
          "\\b([Aa]new|[Ww]hoever|[Mm]eanwhile|[Nn]obody|[Ss]omebody|[Hh]and(s|ed) (out|in)"
              + "|at its end|so many|comes about|(is|are) told|[Rr]e-?seal\\w*"
              // As the deprecated name of a field or a method, this word stays.
              + "|(?<![`\"/])drifted(?![(=]))\\b");

  @Test
  void textsUseThePlainWord() throws IOException {
    List<String> found = new ArrayList<>();
    for (Path file : Sources.matching(".*\\.(java|md|sql|cli|sh|xml)")) {
      if (!file.endsWith("PlainEnglishTest.java")) {
        Matcher word = WORDS.matcher(Files.readString(file));
        while (word.find()) {
          found.add(Sources.ROOT.relativize(file) + ": " + word.group());
        }
      }
    }

    assertThat(found).isEmpty();
  }
}
