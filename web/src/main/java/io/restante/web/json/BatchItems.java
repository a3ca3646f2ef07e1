package io.restante.web.json;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.BeanProperty;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.JsonSerializer;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.annotation.JsonSerialize;
import com.fasterxml.jackson.databind.deser.BeanDeserializerBase;
import com.fasterxml.jackson.databind.deser.ContextualDeserializer;
import com.fasterxml.jackson.databind.deser.SettableBeanProperty;
import com.fasterxml.jackson.databind.deser.ValueInstantiator;
import io.restante.engine.command.BatchLimit;
import io.restante.error.ValidationFailedException;
import java.io.IOException;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * The items of a batch, of which some have a field that is not valid. Such a field is null in its
 * item. A list of a request is read in this way if it names the {@link Deserializer}.
 */
@JsonSerialize(using = BatchItems.Serializer.class)
public final class BatchItems<T> extends AbstractList<T> {
  /** The field of a refusal that concerns no single field of an item. */
  private static final String WHOLE_ITEM = "An item";

  /** The greatest number of items. */
  public static final int MAX_ITEMS = BatchLimit.MAX_ITEMS;

  private final List<T> items;
  private final Map<Integer, ValidationFailedException> refusals;

  private BatchItems(List<T> items, Map<Integer, ValidationFailedException> refusals) {
    this.items = items;
    this.refusals = refusals;
  }

  /** Returns an item of any list, or throws the refusal of its field that is not valid. */
  public static <T> T require(List<T> items, int index) {
    if (items instanceof BatchItems<T> batch && batch.refusals.containsKey(index)) {
      throw batch.refusals.get(index);
    }
    return items.get(index);
  }

  /**
   * Returns the refusal of an item with its path in the request, such as {@code items[2].sender}.
   */
  public static ValidationFailedException withPath(ValidationFailedException refusal, int index) {
    String item = "items[" + index + "]";
    return refusal.field().equals(WHOLE_ITEM)
        ? new ValidationFailedException(item, refusal.rule())
        : refusal.in(item);
  }

  @Override
  public T get(int index) {
    return items.get(index);
  }

  @Override
  public int size() {
    return items.size();
  }

  /**
   * Writes the refusals too, so that the request has another hash than one without these fields.
   */
  static final class Serializer extends JsonSerializer<BatchItems<?>> {
    @Override
    public void serialize(BatchItems<?> batch, JsonGenerator json, SerializerProvider provider)
        throws IOException {
      Map<Integer, String> fields = new TreeMap<>();
      batch.refusals.forEach((index, refusal) -> fields.put(index, refusal.field()));
      provider.defaultSerializeValue(List.of(batch.items, fields), json);
    }
  }

  /** Reads a list of records. It stops after the first item above the limit. */
  public static final class Deserializer extends JsonDeserializer<List<?>>
      implements ContextualDeserializer {
    private final Map<String, SettableBeanProperty> fields = new HashMap<>();
    private final Set<String> ignored = new HashSet<>();
    private ValueInstantiator constructor;

    @Override
    public JsonDeserializer<?> createContextual(DeserializationContext context, BeanProperty list)
        throws JsonMappingException {
      JavaType type = list.getType().getContentType();
      BeanDeserializerBase record =
          (BeanDeserializerBase) context.findNonContextualValueDeserializer(type);
      Deserializer reader = new Deserializer();
      reader.constructor = record.getValueInstantiator();
      record
          .creatorProperties()
          .forEachRemaining(field -> reader.fields.put(field.getName(), field));
      JsonIgnoreProperties harmless = type.getRawClass().getAnnotation(JsonIgnoreProperties.class);
      if (harmless != null) {
        reader.ignored.addAll(List.of(harmless.value()));
      }
      return reader;
    }

    @Override
    public List<?> deserialize(JsonParser json, DeserializationContext context) throws IOException {
      if (!json.isExpectedStartArrayToken()) {
        throw new BrokenRule(json, "must be an array");
      }
      List<Object> items = new ArrayList<>();
      Map<Integer, ValidationFailedException> refusals = new HashMap<>();
      while (json.nextToken() != JsonToken.END_ARRAY) {
        if (items.size() == MAX_ITEMS) {
          throw new BrokenRule(json, "must be at most " + MAX_ITEMS + " objects");
        }
        Object[] values = new Object[fields.size()];
        ValidationFailedException refusal = readItem(json, context, values);
        if (refusal != null) {
          refusals.put(items.size(), refusal);
        }
        items.add(constructor.createFromObjectWith(context, values));
      }
      return refusals.isEmpty() ? items : new BatchItems<>(items, refusals);
    }

    /** Reads {@code null} as no items, because Go writes an empty list so. */
    @Override
    public List<?> getNullValue(DeserializationContext context) {
      return List.of();
    }

    @Override
    public Object getAbsentValue(DeserializationContext context) {
      return null;
    }

    private ValidationFailedException readItem(
        JsonParser json, DeserializationContext context, Object[] values) throws IOException {
      FieldReader reader = new FieldReader(json);
      return reader.read(
          WHOLE_ITEM,
          name -> {
            SettableBeanProperty field = fields.get(name);
            if (field != null) {
              values[field.getCreatorIndex()] = field.deserialize(json, context);
              return;
            }
            if (!ignored.contains(name)) {
              reader.refuse(() -> JsonErrors.unknownField("." + name, name, fields.keySet()));
            }
            reader.skip();
          });
    }
  }
}
