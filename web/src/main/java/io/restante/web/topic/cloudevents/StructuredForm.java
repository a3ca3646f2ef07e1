package io.restante.web.topic.cloudevents;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.annotation.JsonDeserialize;
import io.restante.engine.pipeline.RequestDecision;
import io.restante.error.ValidationFailedException;
import io.restante.topic.OutgoingEvent;
import io.restante.topic.TopicAddress;
import io.restante.web.json.FieldReader;
import io.restante.web.json.RawJson;
import io.restante.web.request.Items;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * The structured form of a CloudEvent in a request: a JSON object with attributes and data.
 *
 * @param fields the fields that are not null
 * @param nulls the names of the other fields. They are no part of the hash of a request
 * @param refusal why a field could not be read, or null
 */
@JsonDeserialize(using = StructuredForm.Deserializer.class)
public record StructuredForm(
    Map<String, RawJson> fields,
    @JsonIgnore Set<String> nulls,
    @JsonIgnore ValidationFailedException refusal) {
  /** Stops the parser early. The limit of headers, which is lower, is checked for each event. */
  private static final int MAX_FIELDS = 100;

  private static final Pattern BOOLEAN_OR_INTEGER = Pattern.compile("true|false|-?\\d+");

  /** The events of a batch, up to 100. Each is stored or refused by itself. */
  @JsonDeserialize(using = BatchDeserializer.class)
  public record Batch(List<StructuredForm> items) {
    /** Returns the event of each item, or the reason why it is refused. */
    public List<RequestDecision<OutgoingEvent>> toEvents(TopicAddress topic) {
      return Items.convert(items, StructuredForm::key, item -> item.read().toEvent(topic));
    }
  }

  /**
   * Returns the event. All attributes become strings, as they are in the binary form.
   *
   * @throws ValidationFailedException if the object is not a CloudEvent
   */
  public CloudEvent read() {
    if (refusal != null) {
      throw refusal;
    }
    Map<String, String> attributes = new HashMap<>();
    fields.forEach(
        (name, value) -> {
          if (!isData(name)) {
            attributes.put(Attributes.requireName(name), attribute(name, value));
          }
        });
    return new CloudEvent(
        attributes,
        EventData.ofFields(
            fields.getOrDefault(EventData.DATA, EventData.NONE),
            fields.getOrDefault(EventData.BASE64, EventData.NONE),
            attributes.get(Attributes.CONTENT_TYPE)),
        literals(),
        true);
  }

  /** Returns the fields that would be read as another value, or not at all. */
  private Map<String, RawJson> literals() {
    Map<String, RawJson> literals = new TreeMap<>();
    nulls.stream()
        .filter(name -> isData(name) || Attributes.isName(name))
        .forEach(name -> literals.put(name, EventData.NONE));
    fields.forEach(
        (name, value) -> {
          if (isData(name)
              ? value.text().equals("\"\"")
              : BOOLEAN_OR_INTEGER.matcher(value.text()).matches()) {
            literals.put(name, value);
          }
        });
    literals.remove(Attributes.POSITION);
    return literals;
  }

  private static boolean isData(String name) {
    return name.equals(EventData.DATA) || name.equals(EventData.BASE64);
  }

  /** Is a part of the hash of a request, which otherwise equals that of one without the field. */
  @JsonProperty
  String refusedField() {
    return refusal == null ? null : refusal.field();
  }

  private String key() {
    RawJson key = fields.get(Attributes.KEY);
    return key == null ? null : EventData.string(key).orElse(key.text());
  }

  private static String attribute(String name, RawJson value) {
    return BOOLEAN_OR_INTEGER.matcher(value.text()).matches()
        ? value.text()
        : EventData.string(value)
            .orElseThrow(
                () ->
                    new ValidationFailedException(
                        name, "must be a string, an integer or a boolean"));
  }

  static final class Deserializer extends JsonDeserializer<StructuredForm> {
    @Override
    public StructuredForm deserialize(JsonParser json, DeserializationContext context)
        throws IOException {
      Map<String, RawJson> fields = new TreeMap<>();
      Set<String> nulls = new HashSet<>();
      ValidationFailedException refusal =
          new FieldReader(json)
              .read(
                  "A CloudEvent",
                  name -> {
                    if (fields.size() + nulls.size() == MAX_FIELDS) {
                      throw new ValidationFailedException(
                          "A CloudEvent", "must have at most " + MAX_FIELDS + " fields");
                    }
                    if (json.hasToken(JsonToken.VALUE_NULL)) {
                      nulls.add(name);
                    } else {
                      RawJson value = context.readValue(json, RawJson.class);
                      fields.put(
                          name,
                          name.equals(EventData.BASE64) ? EventData.standardBase64(value) : value);
                    }
                  });
      return new StructuredForm(fields, nulls, refusal);
    }
  }

  /** Stops at the first event above the limit, so that many small events cannot fill the heap. */
  static final class BatchDeserializer extends JsonDeserializer<Batch> {
    @Override
    public Batch deserialize(JsonParser json, DeserializationContext context) throws IOException {
      if (!json.isExpectedStartArrayToken()) {
        throw new ValidationFailedException("The request body", "must be an array");
      }
      List<StructuredForm> items = new ArrayList<>();
      while (items.size() <= Items.MAX && json.nextToken() != JsonToken.END_ARRAY) {
        items.add(context.readValue(json, StructuredForm.class));
      }
      return new Batch(Items.require(items));
    }
  }
}
