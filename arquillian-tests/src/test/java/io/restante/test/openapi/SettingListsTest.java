package io.restante.test.openapi;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.restante.client.json.JsonObject;
import io.restante.ctl.api.Kind;
import io.restante.mailbox.MailboxSettings;
import io.restante.queue.OnExpiry;
import io.restante.queue.QueueOrdering;
import io.restante.queue.QueuePolicy;
import io.restante.topic.GroupSettings;
import io.restante.topic.TopicSettings;
import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Compares each list of the settings of a resource with the OpenAPI document, whose snapshot {@code
 * OpenApiIT} compares with the server. The last argument of a case has the fields that its list
 * leaves out on purpose.
 */
class SettingListsTest {
  private static final Path CONSOLE = Path.of("../console/src/main/webapp/js/actions/kinds.js");

  /** The fields that control a request, but are not stored. */
  private static final Set<String> NO_SETTINGS =
      Set.of("expectedGeneration", "newSecret", "checkFilter", "maxLostEvents");

  @ParameterizedTest
  @CsvSource({
    "QUEUE, QueueRequest",
    "MAILBOX, MailboxRequest",
    "TOPIC, TopicRequest",
    "GROUP, GroupRequest",
    "COLLECTION, CollectionRequest",
    "SCHEDULE, ScheduleRequest",
    "FORWARD, ForwardTarget",
    "MAILBOX_FORWARD, MailboxForwardSettings",
    "PUSH, PushRequest"
  })
  void theCommandLineKnowsEachSetting(Kind kind, String schema) throws Exception {
    Map<?, ?> fields = (Map<?, ?>) call("io.restante.ctl.definition.Fields", "of", kind);

    assertThat(fields.keySet().stream().map(Object::toString))
        .containsExactlyInAnyOrderElementsOf(settings(schema, ""));
  }

  /** The fields that are left out are no single values, or have a form of their own. */
  @ParameterizedTest
  @CsvSource({
    "QUEUE_FIELDS, QueueRequest, protected",
    "MAILBOX_FIELDS, MailboxRequest, ''",
    "TOPIC_FIELDS, TopicRequest, protected filterHeaders",
    "GROUP_FIELDS, GroupRequest, filter start",
    "COLLECTION_FIELDS, CollectionRequest, protected",
    "SCHEDULE_FIELDS, ScheduleRequest, at cron every from until timeZone send"
  })
  void theConsoleKnowsEachSetting(String list, String schema, String leftOut) throws IOException {
    assertThat(namesIn(Files.readString(CONSOLE), list))
        .containsExactlyInAnyOrderElementsOf(settings(schema, leftOut));
  }

  /** The client omits nulls, so each component has a value. Other methods take the other fields. */
  static Stream<Arguments> settingsOfTheClient() {
    QueuePolicy queue =
        QueuePolicy.builder()
            .maxDeadLetterMessages(1L)
            .maxDeadLetterBytes(1L)
            .maxInFlightPerKey(1)
            .maxLeasesPerSecond(1.0)
            .defaultTtlSeconds(1L)
            .onExpiry(OnExpiry.PARK)
            .deadLetterQueue("dead")
            .expiryQueue("late")
            .maxReplaceDelaySeconds(1L)
            .lastValue(true)
            .maxMoves(6)
            .ordering(QueueOrdering.STRICT_PER_KEY)
            .messageGroups(true)
            .build();
    return Stream.of(
        Arguments.of(queue, "QueueRequest", "protected"),
        Arguments.of(MailboxSettings.defaults().withSharePerSender(1, 1), "MailboxRequest", ""),
        Arguments.of(TopicSettings.DEFAULT, "TopicRequest", "protected"),
        Arguments.of(GroupSettings.DEFAULT.withDeadLetterQueue("dead"), "GroupRequest", "start"));
  }

  @ParameterizedTest
  @MethodSource("settingsOfTheClient")
  void theJavaClientSendsEachSetting(Record values, String schema, String leftOut)
      throws Exception {
    JsonObject sent = (JsonObject) call("io.restante.client.request.SettingsJson", "json", values);

    assertThat(sent.names()).containsExactlyInAnyOrderElementsOf(settings(schema, leftOut));
  }

  @ParameterizedTest
  @CsvSource({
    "queues, QueueRequest",
    "mailboxes, MailboxRequest",
    "topics, TopicRequest",
    "groups, GroupRequest",
    "records, CollectionRequest",
    "schedules, ScheduleRequest",
    "forwards, ForwardTarget",
    "mailbox-forwards, MailboxForwardSettings",
    "push, PushRequest"
  })
  void theReferenceNamesEachSetting(String page, String schema) throws IOException {
    String text = Files.readString(Path.of("../docs/api", page + ".md"));

    assertThat(settings(schema, "")).filteredOn(name -> !text.contains("`" + name + "`")).isEmpty();
  }

  private static Set<String> settings(String schema, String leftOut) throws IOException {
    try (InputStream snapshot = SettingListsTest.class.getResourceAsStream("/openapi.json")) {
      JsonNode schemas = new ObjectMapper().readTree(snapshot).at("/components/schemas");
      Set<String> names = new TreeSet<>();
      schemas.required(schema).required("properties").fieldNames().forEachRemaining(names::add);
      names.removeAll(NO_SETTINGS);
      Arrays.stream(leftOut.split(" ", -1)).forEach(names::remove);
      return names;
    }
  }

  /** Returns the names of the fields of a list in JavaScript, and of the lists that it spreads. */
  private static List<String> namesIn(String script, String list) {
    int start = script.indexOf("const " + list + " = [");
    Matcher item =
        Pattern.compile("(?:Field\\(|name: )\"(\\w+)\"|\\.\\.\\.(\\w+)")
            .matcher(script.substring(start, script.indexOf("\n];", start)));
    List<String> names = new ArrayList<>();
    while (item.find()) {
      names.addAll(item.group(1) == null ? namesIn(script, item.group(2)) : List.of(item.group(1)));
    }
    return names;
  }

  /** The lists are private to their packages, which are in other modules. */
  private static Object call(String type, String name, Object argument) throws Exception {
    Method method = Class.forName(type).getDeclaredMethod(name, argument.getClass());
    method.setAccessible(true);
    return method.invoke(null, argument);
  }
}
