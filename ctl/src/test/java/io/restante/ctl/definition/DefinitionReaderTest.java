package io.restante.ctl.definition;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.restante.ctl.api.Kind;
import io.restante.ctl.terminal.Input;
import io.restante.ctl.terminal.Json;
import io.restante.ctl.terminal.Terminal;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

class DefinitionReaderTest {
  private static final String CLEAN =
      """
      domains:
        main:
          queues:
            orders:
              maxAttempts: 1000
              ordering: COMPETING
              protected: {fields: [/größe]}
      """;

  static Stream<byte[]> savedForms() {
    Stream<String> texts =
        Stream.of(
            "\uFEFF" + CLEAN,
            CLEAN.replace("\n", "\r\n"),
            CLEAN.replace("\n", "\r"),
            CLEAN.strip(),
            CLEAN.replace(' ', (char) 0xA0),
            "%YAML 1.1\n---\n" + CLEAN.replace("\n", "  # 👍\n\n") + "---\n",
            CLEAN.replace("\n", "\t\n"),
            CLEAN.replace(": 1000", ":\t1000"),
            CLEAN.replace("1000", "\"1000\"").replace("COMPETING", "'competing'"),
            CLEAN.replace("1000", "1_000").replace("[/größe]", "/größe"),
            CLEAN + "        maxLeaseSeconds:\n        forward:\n    topics:\n    mailboxes: []\n",
            "x-usual: &usual {maxAttempts: 1e3, ordering: STRICT_PER_KEY}\n"
                + CLEAN.replace("maxAttempts: 1000", "<<: *usual"),
            "{\n\t\"domains\":{\"main\":{\"queues\":{\"orders\":{\n\t\t\"maxAttempts\":1000,"
                + "\"ordering\":\"COMPETING\",\"protected\":{\"fields\":[\"\\/größe\"]}}}}}}");
    return Stream.concat(
        texts.map(text -> text.getBytes(UTF_8)),
        Stream.of("UTF-16", "x-UTF-16LE-BOM", "UTF-16LE")
            .map(name -> CLEAN.getBytes(Charset.forName(name))));
  }

  @ParameterizedTest
  @MethodSource("savedForms")
  void fileGivesTheSameDefinitionsInEachFormInWhichItIsSaved(byte[] saved) {
    assertThat(read(new Input("f.yaml", saved)).all())
        .extracting(Definition::settings)
        .containsExactly(
            Map.of(),
            Map.of(
                "maxAttempts",
                1000L,
                "ordering",
                "COMPETING",
                "protected",
                Map.of("fields", List.of("/größe"))));
  }

  @Test
  void namesThatLookLikeOtherTypesStayText() {
    Definitions file = read("domains: {2024: {queues: {no: , 1.10: , null: , 007: }}}");

    assertThat(file.all())
        .extracting(definition -> definition.address().path())
        .containsExactly("2024", "2024/007", "2024/1.10", "2024/no", "2024/null");
  }

  @Test
  void payloadKeepsItsDigitsItsOrderAndItsText() {
    Definition schedule =
        List.copyOf(
                read("domains: {d: {schedules: {s: {send: {payload: {z: 1.10, a:"
                        + " [no, 007, '1\t😀\t',\t~, True]}}}}}}")
                    .all())
            .get(1);

    assertThat(Json.write(schedule.settings()))
        .isEqualTo(
            "{\"send\":{\"payload\":{\"z\":1.10,\"a\":[\"no\",\"007\",\"1\\t😀\\t\",null,true]}}}");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "maxAtempts: 3 | has no field maxAtempts. Did you mean maxAttempts?",
        "max_lease_seconds: 3 | Did you mean maxLeaseSeconds?",
        "maxAttempts: 3 | The key maxAttempts is already in line 5",
        "maxStoredBytes: 1h | must be a whole number, or a size such as",
        "maxStoredBytes: 1.000 | without a point",
        "maxLeaseSeconds: 3000000000 | is too large",
        "maxLeaseSeconds: [1] | It is a list",
        "parkedHead: BLOK | Did you mean BLOCK?",
        "forward: orders | must be a mapping",
        "maxLeaseSeconds 3 | A colon and a space must follow the key",
        "parkedHead: 'BLOCK | The quote that begins in this line does not end",
        "parkedHead: * | put it in quotes",
        "parkedHead: *usual | No anchor &usual",
        "parkedHead: !env X | The tag !env is not supported",
        "`\tparkedHead: BLOCK` | has a tab",
        "parkedHead: a\007b | U+0007 is not allowed"
      })
  void errorNamesItsFileAndLine(String eighthLine, String message) {
    assertThatThrownBy(() -> read(CLEAN + "        " + eighthLine + "\n# end\n"))
        .hasMessageStartingWith("f.yaml:8: ")
        .hasMessageContaining(message);
  }

  @Test
  void allWrongFieldsAreReportedInOneRun() {
    assertThatThrownBy(
            () -> read(CLEAN.replace("1000", "many") + "    topcs:\nprincipals:\n  a b:\n"))
        .hasMessageContainingAll("f.yaml:5: ", "f.yaml:8: ", "f.yaml:10: ", "has 3 errors");
  }

  @Test
  void otherEncodingIsRefusedWithItsLine() {
    Input latin = new Input("f.yaml", CLEAN.getBytes(StandardCharsets.ISO_8859_1));

    assertThatThrownBy(() -> read(latin))
        .hasMessageStartingWith("f.yaml:7: This line is not UTF-8");
  }

  @Test
  void nestingAndAliasesHaveLimits() {
    String doubling =
        IntStream.range(1, 30)
            .mapToObj(i -> "x-%s: &a%s [*a%s, *a%s]\n".formatted(i, i, i - 1, i - 1))
            .collect(Collectors.joining("", "x-0: &a0 text\n", ""));
    String chain =
        IntStream.range(1, 90)
            .mapToObj(i -> "x-%s: &a%s [*a%s]\n".formatted(i, i, i - 1))
            .collect(Collectors.joining("", "x-0: &a0 text\n", ""));

    assertThatThrownBy(() -> read(doubling)).hasMessageContaining("larger than 64 MiB");
    assertThatThrownBy(() -> read(chain)).hasMessageContaining("deeper than 80 levels");
    assertThatThrownBy(() -> read("[".repeat(10_000)))
        .hasMessageContaining("deeper than 80 levels");
    assertThatThrownBy(() -> read(CLEAN + "---\n" + CLEAN))
        .hasMessageContaining("f.yaml:9: A second document");
  }

  @Test
  void exampleOfTheManualIsValid() throws IOException {
    String page = Files.readString(Path.of("../docs/operations/definitions.md"));
    String example = page.replaceFirst("(?s).*?```yaml\n(.*?)```.*", "$1");

    Plan plan =
        new Plan(
            read(example), new Snapshot(Map.of(), "me"), Orphans.NONE, new Plan.Mode(false, false));

    assertThat(plan.changes())
        .extracting(change -> change.address().kind())
        .containsAll(EnumSet.complementOf(EnumSet.of(Kind.SAGA)));
  }

  static Definitions read(String text) {
    return read(new Input("f.yaml", text.getBytes(UTF_8)));
  }

  private static Definitions read(Input file) {
    OutputStream nowhere = OutputStream.nullOutputStream();
    Map<String, String> variables =
        Map.of("REPORTS_AUTHORIZATION", "Bearer x", "REPORTS_SECRET", "whsec_" + "A".repeat(32));
    return DefinitionReader.read(
        file,
        new Terminal(InputStream.nullInputStream(), nowhere, nowhere, variables, Path.of("")));
  }
}
