package io.restante.ctl.artemis;

import io.restante.ctl.terminal.Input;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Properties;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads what the classes and descriptors of one archive ask of Artemis. */
final class Application {
  private static final Pattern DESCRIPTOR =
      Pattern.compile(
          "(?s).*(-jms|-ds|-INF/(web|web-fragment|application|ejb-jar|jboss-(ejb3|web|app)))[.]xml");

  /**
   * The files of adapters and of common libraries. They have code for each feature of JMS, whether
   * or not the application uses it. Any other JAR may be the application's own.
   */
  private static final Pattern LIBRARY =
      Pattern.compile(
          """
          (?x)[.]rar!?/|org/apache/activemq/artemis/|[.]jar!?/(META-INF/versions/[0-9]+/)?
          (META-INF/spring-[\\w-]*metadata|(jakarta|javax|bitronix|brave|oracle|weblogic|ch/qos
          |io/(micrometer|opentelemetry|opentracing|smallrye)|net/(sf/ehcache|bull/javamelody)
          |com/(amazon|arjuna|atomikos|azure|rabbitmq|solacesystems|sun|tibco|ibm/(mq|msg|jms))
          |org/(springframework|hibernate|hornetq|messaginghub|quartz|eclipse/persistence
          |jboss/(narayana|weld)|wildfly/(naming|transaction)
          |apache/(activemq|axis2?|camel|commons|cxf|log4j|logging|openjpa|qpid)))/)
          """);

  private static final Pattern JMS = Pattern.compile("(jakarta|javax)/jms/");
  private static final Pattern IN_LIB = Pattern.compile("/lib/[^/]+[.]jar!?/");

  private final ServerConfiguration server;
  private final Expressions values;
  private final Report report;
  private final Beans beans;
  private final ResourceDefinitions definitions;
  private final JmsUsageCheck uses;

  Application(ServerConfiguration server, boolean hasSeveralNodes) {
    this.server = server;
    values = server.values();
    report = server.report();
    beans = new Beans(server, hasSeveralNodes);
    definitions = new ResourceDefinitions(server);
    uses = new JmsUsageCheck(server);
  }

  /**
   * Reads an archive twice, because its properties and manifests may come after the files that use
   * them.
   */
  void read(String name, Path path) {
    Map<String, String> properties = new HashMap<>();
    Archive.read(
        name,
        path,
        file -> {
          if (file.name().endsWith("META-INF/jboss.properties")) {
            properties.putAll(propertiesOf(file));
          } else if (hasDependencies(file)) {
            definitions.readDependencies(textOf(file), file.name());
          }
        });
    values.useOfArchive(properties);
    Archive.read(name, path, this::read);
    beans.check();
    values.useOfArchive(Map.of());
  }

  private static Map<String, String> propertiesOf(Input file) {
    Properties all = new Properties();
    try {
      all.load(new ByteArrayInputStream(file.bytes()));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return all.stringPropertyNames().stream()
        .collect(Collectors.toMap(name -> name, all::getProperty));
  }

  private void read(Input file) {
    String where = file.name();
    if (where.contains("META-INF/maven/") || hasDependencies(file)) {
      return;
    }
    String text = textOf(file);
    boolean isOwn = !isOfLibrary(where, text);
    if (isOwn) {
      uses.search(text, where);
    } else if (JMS.matcher(text).find()) {
      report.note(
          where.replaceFirst("(?s)(.*[.][jr]ar)!?/.*", "$1"),
          text.contains("javax/jms/") ? "a library for javax.jms" : "a library for jakarta.jms",
          "The check cannot tell which of its features the application uses. Only jakarta.jms with a factory of Restante reaches Restante.");
    }
    if (DESCRIPTOR.matcher(where).matches()) {
      readDescriptor(Element.read(file));
    } else if (where.endsWith("META-INF/ra.xml") && text.contains(".jms.")) {
      report.note(where, "a resource adapter in an archive", ServerConfiguration.SECOND_RESOURCE);
    } else if (where.endsWith(".class")
        && Stream.of(
                "/jms/",
                "/MessageDriven;",
                "/ResourceAdapter;",
                "/DataSourceDefinition",
                "ConnectionFactory")
            .anyMatch(text::contains)) {
      ClassFile.read(file)
          .ifPresentOrElse(
              type -> readClass(type, isOwn),
              () ->
                  report.problem(
                      where,
                      "a class that cannot be read",
                      "It is left out. Build the archive again."));
    }
  }

  /** Many libraries still have optional code for {@code javax.jms}, but they have no EJBs. */
  private static boolean isOfLibrary(String where, String text) {
    return LIBRARY.matcher(where).find()
        || (IN_LIB.matcher(where).find()
            && text.contains("javax/jms/")
            && !text.contains("javax/ejb/"));
  }

  private static boolean hasDependencies(Input file) {
    return file.name().endsWith("MANIFEST.MF")
        || file.name().endsWith("jboss-deployment-structure.xml");
  }

  /** Returns the bytes as a text without comments. Without zero bytes, UTF-16 can be searched. */
  private static String textOf(Input file) {
    String text = new String(file.bytes(), StandardCharsets.ISO_8859_1).replace("\0", "");
    if (file.name().endsWith(".class")) {
      return text;
    }
    return text.replaceAll(
        file.name().endsWith(".xml") ? "(?s)<!--.*?(-->|\\z)" : "(?m)^\\h*[#!].*", "");
  }

  private void readDescriptor(Element root) {
    if (root.name().equals("messaging-deployment")) {
      server.readPart(root);
    }
    server.readDatasources(root);
    root.all("data-source").forEach(found -> datasource(found, "class-name"));
    definitions.read(root);
    beans.readDescriptor(root);
    uses.readReferences(root);
  }

  /** The server also deploys the beans and definitions of a library. */
  private void readClass(ClassFile type, boolean isOwn) {
    Element root = type.annotations();
    root.all("DataSourceDefinition").forEach(found -> datasource(found, "className"));
    definitions.read(root);
    beans.readClass(root);
    if (isOwn) {
      uses.readCode(type);
      uses.readReferences(root);
    }
  }

  private void datasource(Element definition, String classField) {
    server.datasource(
        definition.raw("name").orElse(""),
        definition.raw(classField).orElse(""),
        !definition.raw("transactional").orElse("").equals("false"),
        definition.where());
    server.noValidation(
        definition.raw("name").orElse(""),
        definition.raw("url").orElse(""),
        "WildFly does not validate such a definition. Define the datasource in the server, with validate-on-match.",
        definition.where());
  }
}
