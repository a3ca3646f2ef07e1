package io.restante.ctl.definition;

import io.restante.ctl.api.Address;
import io.restante.ctl.api.Kind;
import io.restante.ctl.terminal.Input;
import io.restante.ctl.terminal.Terminal;
import io.restante.ctl.yaml.Node;
import io.restante.ctl.yaml.YamlException;
import io.restante.ctl.yaml.YamlReader;
import io.restante.error.ValidationFailedException;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;

/** Reads the structure and the types of a file. It needs no server. */
public final class DefinitionReader {
  public static final int LARGEST_FILE = 16 << 20;

  static final long VERSION = 1;

  /** A file of this version has all pushes, so those that it lacks are pruned. */
  static final long WITH_PUSHES = 2;

  private final FileErrors errors;
  private final Map<Address, Definition> definitions = new HashMap<>();
  private final Set<Section> sections = new LinkedHashSet<>();

  private final Terminal terminal;
  private boolean hasAllPushes;

  private DefinitionReader(String source, Terminal terminal) {
    this.errors = new FileErrors(source);
    this.terminal = terminal;
  }

  /**
   * Returns the definitions of a file.
   *
   * @param terminal has the variables and files with secrets
   * @throws Failure with the line of each error
   */
  public static Definitions read(Input file, Terminal terminal) {
    DefinitionReader reader = new DefinitionReader(file.name(), terminal);
    reader.errors.attempt(() -> reader.document(YamlReader.read(file.text())));
    return reader.result(file.name());
  }

  /** Returns one definition. Each of its values is a YAML text. */
  public static Definitions read(Address address, Map<String, String> settings, Terminal terminal) {
    DefinitionReader reader = new DefinitionReader(null, terminal);
    Map<String, Node> fields = new LinkedHashMap<>();
    settings.forEach(
        (name, value) -> {
          boolean nested = value.startsWith("{") || value.startsWith("[");
          reader.errors.attempt(
              () ->
                  fields.put(
                      name, nested ? YamlReader.read(value) : new Node.Scalar(1, value, true)));
        });
    reader.define(address, new Node.Mapping(1, fields), Map.of());
    return reader.result(null);
  }

  private Definitions result(String source) {
    errors.throwIfAny();
    if (hasAllPushes) {
      definitions.keySet().stream()
          .filter(address -> address.kind() == Kind.QUEUE || address.kind() == Kind.GROUP)
          .forEach(address -> sections.add(new Section(Kind.PUSH, address.names())));
    }
    return new Definitions(source, definitions, sections);
  }

  private void document(Node root) {
    if (root.isNull()) {
      throw new YamlException(1, "The file is empty. restantectl export writes an example.");
    }
    Shapes.entries("The file", root).forEach((key, node) -> errors.attempt(() -> part(key, node)));
  }

  private void part(String key, Node node) {
    switch (key) {
      case "version" -> {
        Object version = Shapes.LONG.read(key, node);
        hasAllPushes = version.equals(WITH_PUSHES);
        if (!hasAllPushes && !version.equals(VERSION)) {
          throw new YamlException(node.line(), "This restantectl reads only version: 1 and 2.");
        }
      }
      case "domains" -> members(new Section(Kind.DOMAIN, List.of()), node);
      case "principals" -> section(Section.PRINCIPALS, node);
      default -> {
        // As in Compose files, these keys are the place for anchors.
        if (!key.startsWith("x-")) {
          throw Shapes.unknown("The file", key, node, List.of("version", "domains", "principals"));
        }
      }
    }
  }

  private void section(Section section, Node node) {
    sections.add(section);
    members(section, node);
  }

  private void members(Section section, Node node) {
    Shapes.entries(section.kind().plural(), node)
        .forEach((name, each) -> errors.attempt(() -> member(section.address(name), each)));
  }

  private void member(Address address, Node node) {
    try {
      address.valid();
    } catch (ValidationFailedException e) {
      throw new YamlException(node.line(), e.getMessage() + '.');
    }
    Map<String, Consumer<Node>> inner = new LinkedHashMap<>();
    List<Kind> kinds = address.kind() == Kind.TOPIC ? List.of(Kind.GROUP) : List.of();
    for (Kind kind : address.kind() == Kind.DOMAIN ? Section.OF_DOMAIN : kinds) {
      inner.put(kind.plural(), each -> section(new Section(kind, address.names()), each));
    }
    if (address.kind() == Kind.QUEUE) {
      inner.put("forward", each -> sender(new Address(Kind.FORWARD, address.names()), each));
    }
    if (address.kind() == Kind.MAILBOX) {
      inner.put(
          "forward", each -> sender(new Address(Kind.MAILBOX_FORWARD, address.names()), each));
    }
    if (address.kind() == Kind.QUEUE || address.kind() == Kind.GROUP) {
      inner.put("push", each -> sender(new Address(Kind.PUSH, address.names()), each));
    }
    define(address, node, inner);
  }

  /** Reads a forward or a push. Without a value, it says that there is none. */
  private void sender(Address address, Node node) {
    if (!node.isNull()) {
      define(address, node, Map.of());
    } else if (address.kind() == Kind.PUSH) {
      sections.add(new Section(Kind.PUSH, address.names()));
    }
  }

  /**
   * @param inner the readers of the keys that have further definitions
   */
  private void define(Address address, Node node, Map<String, Consumer<Node>> inner) {
    Map<String, Shape> fields = new LinkedHashMap<>(Fields.of(address.kind()));
    inner.keySet().forEach(key -> fields.put(key, Shapes.TEXT));
    Map<String, Object> settings = new HashMap<>();
    String owner = address.toString();
    for (Map.Entry<String, Node> entry : Shapes.entries(owner, node).entrySet()) {
      String key = entry.getKey();
      Consumer<Node> setting = value -> settings.put(key, Shapes.field(fields, owner, key, value));
      errors.attempt(() -> inner.getOrDefault(key, setting).accept(entry.getValue()));
    }
    // An empty section is a section: "grants:" says that there are none.
    if (settings.containsKey("grants")) {
      settings.putIfAbsent("grants", List.of());
    }
    if (address.kind() == Kind.FORWARD) {
      settings.putIfAbsent("domain", address.domain());
      settings.remove("prefix", "");
    }
    settings.values().removeIf(Objects::isNull);
    if (address.kind() == Kind.PUSH) {
      settings.replaceAll((key, value) -> Secret.resolve(value, terminal));
    }
    definitions.put(address, new Definition(address, settings, node));
  }
}
