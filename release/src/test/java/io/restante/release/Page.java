package io.restante.release;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A page of the operations guide, whose commands a test runs. */
record Page(String text) {

  private static final Pattern COMMANDS = Pattern.compile("(?s)```sh\n(.*?)\n *```");

  static Page read(String name) throws IOException {
    return new Page(Files.readString(Release.PROJECT.resolve("docs/operations").resolve(name)));
  }

  /** Returns the first group of a pattern that a text must have. */
  static String find(String pattern, String text) {
    Matcher match = Pattern.compile(pattern).matcher(text);
    assertThat(match.find()).as("%s in %s", pattern, text).isTrue();
    return match.group(1);
  }

  /** Returns the blocks of commands between the heading and the next one. */
  List<String> commands(String heading) {
    assertThat(text).contains("# " + heading + "\n");
    String section = text.substring(text.indexOf("# " + heading + "\n")).split("\n## ", 2)[0];
    List<String> blocks = COMMANDS.matcher(section).results().map(block -> block.group(1)).toList();
    assertThat(blocks).as("the commands of " + heading).isNotEmpty();
    return blocks;
  }

  /** Returns all commands of the section as one script. */
  String script(String heading) {
    return String.join("\n", commands(heading));
  }
}
