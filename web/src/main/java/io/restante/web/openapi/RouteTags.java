package io.restante.web.openapi;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.List;
import org.eclipse.microprofile.openapi.OASFactory;
import org.eclipse.microprofile.openapi.models.tags.Tag;

/** The groups of routes, in the order of a viewer. Generated clients have their names. */
final class RouteTags {
  private RouteTags() {}

  static List<Tag> tags() {
    try (InputStream text = RouteTags.class.getResourceAsStream("groups.txt")) {
      return new String(text.readAllBytes(), UTF_8)
          .lines()
          .map(line -> line.split(": ", 2))
          .map(group -> OASFactory.createTag().name(group[0]).description(group[1]))
          .toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
