package io.restante.web.topic.cloudevents;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.annotation.JsonDeserialize;
import io.restante.error.ValidationFailedException;
import io.restante.pipeline.Decision;
import io.restante.topic.OutgoingEvent;
import io.restante.topic.TopicAddress;
import io.restante.web.json.RawJson;
import io.restante.web.request.Items;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** The structured form of a CloudEvent in a request: a JSON object with attributes and data. */
@JsonDeserialize(using = StructuredForm.Deserializer.class)
public record StructuredForm(Map<String, RawJson> fields) {
  /** Stops the parser early. The limit of headers, which is lower, is checked for each event. */
  private static final int MAX_FIELDS = 100;

  private static final Pattern BOOLEAN_OR_INTEGER = Pattern.compile("true|false|-?\\d+");

  /** The events of a batch, 1 to 100. Each is stored or refused by itself. */
  @JsonDeserialize(using = BatchDeserializer.class)
  public record Batch(List<StructuredForm> items) {
    /** Returns the event of each item, or the reason why it is refused. */
    public List<Decision<OutgoingEvent>> toEvents(TopicAddress topic) {
      return Items.convert(items, StructuredForm::key, item -> item.read().toEvent(topic));
    }
  }

  /**
   * Returns the event. All attributes become strings, as they are in the binary form.
   *
   * @throws ValidationFailedException if the object is not a CloudEvent
   */
  public CloudEvent read() {
    Map<String, String> attributes = new HashMap<>();
    fields.forEach(
        (name, value) -> {
          if (!name.equals(EventData.DATA) && !name.equals(EventData.BASE64)) {
            attributes.put(Attributes.requireName(name), attribute(name, value));
          }
        });
    return new CloudEvent(
        attributes,
        EventData.ofFields(
            fields.getOrDefault(EventData.DATA, EventData.NONE),
            fields.getOrDefault(EventData.BASE64, EventData.NONE),
            attributes.get(Attributes.CONTENT_TYPE)));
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

  /** Leaves out fields that are null. */
  static final class Deserializer extends JsonDeserializer<StructuredForm> {
    @Override
    public StructuredForm deserialize(JsonParser json, DeserializationContext context)
        throws IOException {
      if (!json.isExpectedStartObjectToken()) {
        throw new ValidationFailedException("A CloudEvent", "must be an object");
      }
      Map<String, RawJson> fields = new TreeMap<>();
      for (String name = json.nextFieldName(); name != null; name = json.nextFieldName()) {
        if (fields.size() == MAX_FIELDS) {
          throw new ValidationFailedException(
              "A CloudEvent", "must have at most " + MAX_FIELDS + " fields");
        }
        json.nextToken();
        fields.put(name, context.readValue(json, RawJson.class));
      }
      fields.values().removeIf(EventData.NONE::equals);
      return new StructuredForm(fields);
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
