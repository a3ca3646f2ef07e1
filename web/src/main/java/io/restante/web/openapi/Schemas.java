package io.restante.web.openapi;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.restante.access.Capability;
import io.restante.web.queue.QueueView;
import io.restante.web.topic.TopicView;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.eclipse.microprofile.openapi.OASFactory;
import org.eclipse.microprofile.openapi.models.media.Schema;
import org.eclipse.microprofile.openapi.models.media.Schema.SchemaType;

/** Completes the schemas of requests and responses. */
final class Schemas {

  private Schemas() {}

  static void complete(Map<String, Schema> schemas) {
    addAlternatives(schemas);
    restoreOrder(schemas.get("Queue"), QueueView.class);
    restoreOrder(schemas.get("Topic"), TopicView.class);
    schemas.forEach(
        (name, schema) -> {
          if (schema.getProperties() != null) {
            describe(name, schema);
            require(name, schema);
          }
        });
    // These routes read the record of another route, and refuse one of its fields.
    schemas.put("SendRequest", without(schemas.get("SendItem"), "queue"));
    schemas.put("PublishRequest", without(schemas.get("PublishItem"), "topic"));
    schemas.put("SubmitRequest", without(schemas.get("SubmitItem"), "mailbox"));
    schemas.put(
        "MessageVersion",
        without(
            without(without(schemas.get("RedriveMessageRequest"), "notBefore"), "to"), "toSource"));
  }

  /** Adds what the Java types do not show. */
  private static void addAlternatives(Map<String, Schema> schemas) {
    schemas.put(
        "GroupStart",
        OASFactory.createSchema()
            .addOneOf(
                OASFactory.createSchema()
                    .addType(SchemaType.STRING)
                    .enumeration(List.of("BEGINNING", "END")))
            .addOneOf(reference("GroupPlace")));
    schemas.get("GroupRequest").addProperty("start", reference("GroupStart"));
    schemas.get("SeekRequest").addProperty("to", reference("GroupStart"));
    schemas
        .get("Problem")
        .addProperty("acks", listOf("SettleResult"))
        .addProperty("members", listOf("RefusedMember"));
    schemas
        .get("Grant")
        .getProperties()
        .get("capability")
        .setEnumeration(Stream.of(Capability.values()).<Object>map(Capability::text).toList());
  }

  /** The scanner shuffles unwrapped fields, but generated constructors depend on their order. */
  private static void restoreOrder(Schema schema, Class<?> view) {
    Map<String, Schema> ordered = new LinkedHashMap<>();
    fields(view)
        .filter(schema.getProperties()::containsKey)
        .forEach(field -> ordered.put(field, schema.getProperties().get(field)));
    ordered.putAll(schema.getProperties());
    schema.setProperties(ordered);
  }

  private static Stream<String> fields(Class<?> view) {
    return Stream.of(view.getRecordComponents())
        .flatMap(
            field ->
                field.getAccessor().isAnnotationPresent(JsonUnwrapped.class)
                    ? fields(field.getType())
                    : Stream.of(field.getName()));
  }

  private static void describe(String name, Schema schema) {
    schema
        .getProperties()
        .forEach(
            (field, property) -> {
              if (property.getDescription() == null) {
                property.setDescription(Fields.description(name, field));
              }
            });
  }

  private static void require(String name, Schema schema) {
    schema.getProperties().keySet().stream()
        .filter(field -> Fields.isRequired(name, field))
        .forEach(schema::addRequired);
  }

  private static Schema without(Schema whole, String field) {
    Schema rest =
        OASFactory.createSchema()
            .addType(SchemaType.OBJECT)
            .properties(whole.getProperties())
            .required(whole.getRequired());
    rest.removeProperty(field);
    rest.removeRequired(field);
    return rest;
  }

  static Schema reference(String name) {
    return OASFactory.createSchema().ref(name);
  }

  private static Schema listOf(String name) {
    return OASFactory.createSchema().addType(SchemaType.ARRAY).items(reference(name));
  }
}
