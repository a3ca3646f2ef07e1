package io.restante.web.json;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.introspect.BeanPropertyDefinition;
import io.restante.record.service.RecordChange;
import io.restante.schedule.ScheduleAddress;
import io.restante.scheduling.saga.SagaRequest;
import io.restante.web.mailbox.MailboxRequest;
import io.restante.web.mailbox.SubmitRequest;
import io.restante.web.saga.SagaMember;
import io.restante.web.topic.cloudevents.StructuredForm;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.PUT;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.lang.reflect.Modifier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Fingerprints are stored, so a request of a release must keep its fingerprint. */
class FingerprintsTest {
  private static final Path FIELDS = Path.of("src/test/resources/hashed-fields.txt");
  private static final Path SOURCES = Path.of("src/main/java");
  private static final Pattern WRITES = Pattern.compile("@(POST|PUT|DELETE)\\b");
  private static final String WITHOUT_KEYS = ".*(Receive|\\.mcp\\.|SignIn).*";
  private static final ObjectMapper MAPPER = Json.copyOfMapper();

  /** The routes hash these in the place of their bodies. */
  private static final List<Class<?>> CONVERTED =
      List.of(
          SagaRequest.class, RecordChange.class, ScheduleAddress.class, StructuredForm.Batch.class);

  private static final String SAGA =
      """
      {"change":{"data":"1","steps":[{"step":"s","undo":{"headers":{"a":"2","z":"1"},\
      "payload":"1","queue":"q"%s}}]},"ifRevision":0,"next":"RUNNING",\
      "saga":{"domain":"d","saga":"s"}}""";

  @Test
  void itemForAQueueHasTheFingerprintOfEachRelease() {
    assertThat(Json.fingerprint(saga("")))
        .as("448516b9")
        .isEqualTo(hashOf(SAGA.formatted(",\"subqueue\":{\"plain\":true,\"priority\":4}")));
    assertThat(FormerFingerprint.of(saga(""))).as("4842a87").isEqualTo(hashOf(SAGA.formatted("")));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        ",\"priority\":5",
        ",\"fairnessKey\":\"k\"",
        ",\"contentType\":\"text/plain\"",
        ",\"orderingKey\":\"k\""
      })
  void otherItemHasAnotherFormerFingerprint(String field) {
    assertThat(FormerFingerprint.of(saga(field)))
        .isNotEqualTo(FormerFingerprint.of(saga("")))
        .isNotEqualTo(Json.fingerprint(saga("")));
  }

  /** The fixtures have these fields only beside {@code sealed}, which is refused. */
  @Test
  void settingsOfAMailboxKeepTheirFingerprint() {
    String all =
        """
        {"acknowledgements":"FINALIZED","defaultTtlSeconds":86400,"encrypted":false,\
        "maxEnvelopeBytes":900,"maxPendingBytes":90000,"maxPendingBytesPerSender":9000,\
        "maxPendingCount":7,"maxPendingCountPerSender":5,"retention":"TIMED"}""";

    Object request = Json.read(new ByteArrayInputStream(all.getBytes(UTF_8)), MailboxRequest.class);

    assertThat(Json.fingerprint(request)).isEqualTo(hashOf(all));
  }

  @ParameterizedTest
  @ValueSource(strings = {"", ",\"replaceKey\":\"a\"", ",\"reportTo\":\"a\""})
  void fingerprintOfAnEnvelopeHasOnlyTheFieldsThatWereSent(String field) {
    String sent = "{\"body\":\"AP8=\",\"messageId\":\"m\"" + field + "}";

    Object request = Json.read(new ByteArrayInputStream(sent.getBytes(UTF_8)), SubmitRequest.class);

    assertThat(Json.fingerprint(request)).isEqualTo(hashOf(sent));
  }

  /** A method such as {@code isPlain()} is a field of the hash, too. */
  @Test
  void noFieldEntersAFingerprintUnnoticed() throws IOException, ClassNotFoundException {
    Map<String, String> lines = new TreeMap<>();
    hashedTypes().forEach(type -> collect(MAPPER.constructType(type), lines));
    Files.write(Path.of("target", "hashed-fields.txt"), lines.values());

    assertThat(lines.values())
        .as(
            "A new field must be null in the hashed record if the request lacks it, and no field"
                + " may go or get another name. If this holds, copy target/hashed-fields.txt to %s",
            FIELDS)
        .containsExactlyElementsOf(Files.readAllLines(FIELDS));
  }

  /** Returns the bodies of write routes, and the private records that wrap their parameters. */
  private static List<Class<?>> hashedTypes() throws IOException, ClassNotFoundException {
    List<Class<?>> types = new ArrayList<>(CONVERTED);
    for (Class<?> resource : resources()) {
      Stream.of(resource.getMethods())
          .filter(
              method ->
                  method.isAnnotationPresent(POST.class) || method.isAnnotationPresent(PUT.class))
          .forEach(method -> types.addAll(List.of(method.getParameterTypes())));
      Stream.of(resource.getDeclaredClasses())
          .filter(nested -> Modifier.isPrivate(nested.getModifiers()))
          .forEach(types::add);
    }
    return types;
  }

  private static List<Class<?>> resources() throws IOException, ClassNotFoundException {
    List<Class<?>> resources = new ArrayList<>();
    try (Stream<Path> files = Files.walk(SOURCES)) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        String name = SOURCES.relativize(file).toString().replace(".java", "").replace('/', '.');
        if (WRITES.matcher(Files.readString(file)).find() && !name.matches(WITHOUT_KEYS)) {
          resources.add(Class.forName(name));
        }
      }
    }
    return resources;
  }

  private static void collect(JavaType type, Map<String, String> lines) {
    Class<?> raw = type.getRawClass();
    if (type.isContainerType()) {
      collect(type.getContentType(), lines);
    } else if (raw.isSealed()) {
      Stream.of(raw.getPermittedSubclasses())
          .forEach(kind -> collect(MAPPER.constructType(kind), lines));
    } else if (raw.isRecord() && !lines.containsKey(raw.getName())) {
      List<BeanPropertyDefinition> fields =
          MAPPER.getSerializationConfig().introspect(type).findProperties().stream()
              .filter(BeanPropertyDefinition::couldSerialize)
              .toList();
      lines.put(
          raw.getName(),
          raw.getName().replace("io.restante.", "")
              + " "
              + fields.stream().map(BeanPropertyDefinition::getName).toList());
      fields.forEach(field -> collect(field.getPrimaryType(), lines));
    }
  }

  private static SagaRequest saga(String moreFields) {
    String member =
        """
        {"saga":"s","ifRevision":0,"data":1,"steps":[{"step":"s",
          "undo":{"queue":"q","payload":1,"headers":{"z":"1","a":"2"}%s}}]}"""
            .formatted(moreFields);
    return ((SagaMember)
            Json.read(new ByteArrayInputStream(member.getBytes(UTF_8)), SagaMember.class))
        .toRequest("d");
  }

  private static byte[] hashOf(String json) {
    return Json.fingerprint(new RawJson(json));
  }
}
