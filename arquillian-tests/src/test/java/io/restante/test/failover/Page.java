package io.restante.test.failover;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The code blocks of a page for operators, usually that about high availability, with the addresses
 * of this machine.
 */
public final class Page {

  private static final Pattern BLOCK = Pattern.compile("(?s)```\\w+\\n(.*?)```");

  private final String text;
  private final Map<String, String> addresses = new HashMap<>();
  private final Set<String> used = new HashSet<>();

  Page() throws IOException {
    this("high-availability.md");
  }

  public Page(String name) throws IOException {
    text = Files.readString(Path.of("../docs/operations", name));
  }

  private Page(Page page, int start, int end) {
    text = page.text.substring(start, end);
  }

  /** Returns a section of the second level as a page of its own, without replacements. */
  public Page section(String heading) {
    int start = text.indexOf("\n## " + heading + "\n");
    assertThat(start).as("the heading %s", heading).isNotNegative();
    int end = text.indexOf("\n## ", start + 1);
    return new Page(this, start, end < 0 ? text.length() : end);
  }

  /** Replaces a host, port or path of the page in all later blocks. */
  public void replace(String ofThePage, String local) {
    addresses.put(ofThePage, local);
  }

  /** Returns a block as the page has it, by its number after the heading. */
  public String original(String heading, int index) {
    int start = text.indexOf("# " + heading + "\n");
    assertThat(start).as("the heading %s", heading).isNotNegative();
    List<String> blocks =
        BLOCK.matcher(text.substring(start)).results().map(block -> block.group(1)).toList();
    used.add(blocks.get(index));
    return blocks.get(index);
  }

  /** Returns the first block that contains a text. */
  public String blockWith(String part) {
    String block =
        BLOCK
            .matcher(text)
            .results()
            .map(found -> found.group(1))
            .filter(each -> each.contains(part))
            .findFirst()
            .orElseThrow(() -> new AssertionError("The page has no block with " + part));
    used.add(block);
    return local(block);
  }

  /** Returns the blocks for a shell that the test has not asked for. */
  public List<String> unusedCommands() {
    return BLOCK
        .matcher(text)
        .results()
        .filter(found -> found.group().startsWith("```sh\n"))
        .map(found -> found.group(1))
        .filter(block -> !used.contains(block))
        .toList();
  }

  public String block(String heading, int index) {
    return local(original(heading, index));
  }

  /** Fails if a host remains, so that no program of the test looks for it. */
  public String local(String block) {
    String longestFirst =
        addresses.keySet().stream()
            .sorted(Comparator.comparingInt(String::length).reversed())
            .map(Pattern::quote)
            .collect(Collectors.joining("|"));
    String local =
        Pattern.compile(longestFirst)
            .matcher(block)
            .replaceAll(found -> Matcher.quoteReplacement(addresses.get(found.group())));
    assertThat(local).doesNotContain(".example", "bind :", " /run/", " /etc/");
    return local;
  }
}
