package io.restante.jms.spi;

import java.util.regex.Pattern;

/**
 * A destination of JMS.
 *
 * @param name a name of Artemis, or an address
 */
public record Place(String name, Kind kind) {

  private static final Pattern ARTEMIS_PREFIX = Pattern.compile("^jms[.](queue|topic)[.]");

  /** The type of the destination. An address can name another kind of resource. */
  public enum Kind {
    QUEUE,
    TOPIC,
    TEMPORARY_QUEUE,
    TEMPORARY_TOPIC;

    public boolean isTopic() {
      return this == TOPIC || this == TEMPORARY_TOPIC;
    }

    public boolean isTemporary() {
      return this == TEMPORARY_QUEUE || this == TEMPORARY_TOPIC;
    }
  }

  /** Removes the prefix that the destinations of WildFly have. */
  public Place {
    name = name == null ? "" : ARTEMIS_PREFIX.matcher(name).replaceFirst("");
  }
}
