package io.restante.ctl.artemis;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.restante.client.json.JsonObject;
import io.restante.ctl.Restantectl;
import io.restante.ctl.terminal.Terminal;
import io.restante.identifier.JmsNames;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The check before a move, as far as it needs no server. */
class FromArtemisTest {
  private static final String QUEUE = "<jms-queue name='shop.orders' entries='java:/orders'/>";

  private final ByteArrayOutputStream printed = new ByteArrayOutputStream();
  @TempDir Path directory;

  @Test
  void queueHasThePoliciesOfOneThatJmsCreates() throws IOException {
    JsonObject queue = queue("");

    assertThat(queue.text("ordering")).isEqualTo("STRICT_PER_KEY");
    assertThat(queue.flag("messageGroups")).isTrue();
    assertThat(List.of(queue.number("maxAttempts"), queue.number("retryBaseMillis")))
        .containsExactly(10L, 0L);
    assertThat(queue.number("maxInFlightMessages")).isEqualTo(20_000);
  }

  @Test
  void groupAndTopicHaveThePoliciesOfThoseThatJmsCreates() {
    assertThat(JmsFields.ofGroup())
        .isEqualTo(
            Map.of(
                "ordering", "STRICT_PER_KEY",
                "maxWindow", 20_000L,
                "maxAttempts", 10L,
                "retryBaseMillis", 0L));
    assertThat(JmsFields.ofTopic())
        .isEqualTo(
            Map.of(
                "whenFull", "DROP_FINISHED", "retainSeconds", 600L, "payloadLimitBytes", 1L << 20));
  }

  @ParameterizedTest
  @CsvSource({
    "jms.queue.shop.orders, jms.queue.shop.*",
    "jms.queue.shop.*, jms.queue.*.orders",
    "jms.*.*.*, jms.queue.shop.#",
    "jms.queue.shop.orders.#, jms.*.shop.#",
    "jms.queue.shop.ord*, jms.queue.shop.*",
    "jms.queue.shop.o*, jms.queue.shop.ord*",
    "jms.#, #"
  })
  void mostSpecificSettingWinsAndInheritsTheRest(String specific, String general)
      throws IOException {
    JsonObject queue =
        queue(
            setting(general, "max-delivery-attempts='2' redelivery-delay='50'")
                + setting(specific, "max-delivery-attempts='3'")
                + setting("jms.queue.*", "last-value-queue='true'"));

    assertThat(
            List.of(
                queue.number("maxAttempts"),
                queue.number("retryBaseMillis"),
                queue.number("retryMaxMillis")))
        .containsExactly(3L, 50L, 500L);
    assertThat(queue.has("lastValue")).isFalse();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "${missing:4}|4",
        "${missing,given:4}|5",
        "${missing:${env.SHOP_TRIES}}|6",
        "${shop.tries}|6",
        "${given:${missing}}|5",
        "${in.file}|7",
        "${gi${missing:ven}}|5",
        "${circle}|10"
      })
  void expressionIsResolved(String expression, long attempts) throws IOException {
    assertThat(
            queue(setting("#", "max-delivery-attempts='" + expression + "'")).number("maxAttempts"))
        .isEqualTo(attempts);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      value = {
        "<pooled-connection-factory name='activemq-ra' connectors='far'/>|1|over the network",
        "<address-setting name='jms.queue.sh*'/>|0|matches no destination",
        "<address-setting name='jms.#.orders'/>|1|only at the end",
        "<address-setting name='jms.queue.[a-s]*.#'/>|1|regular expression",
        "<address-setting name='*.queue.#' expiry-delay='1'/><address-setting name='jms.*.*.#' expiry-delay='2'/>|1|equally specific",
        "<address-setting name='#' max-delivery-attempts='1'/>|0|prefetched messages",
        "<address-setting name='#' auto-delete-queues='TRUE'/>|0|keeps an unused destination",
        "<address-setting name='#' ring-size='secret'/>|1|unknown attribute ring-size of address-setting",
        "<security-setting name='#'><group/></security-setting>|1|unknown element group",
        "<security override-in-vm-security='false'/>|1|no password or role",
        "<jms-queue name='a' selector='' durable='false'/>|0|durable=false",
        "<jms-topic name='news'/><address-setting name='jms.queue.news'/>|0|1 queue and 1 topic",
        "<pooled-connection-factory name='activemq-ra' transaction='${tx:none}'/>|1|transaction=none",
        "<pooled-connection-factory name='activemq-ra' user='secret' consumer-max-rate='-1'/>|0|NOTE user",
        "<pooled-connection-factory name='activemq-ra'><inbound-config jndi-params='secret'/></pooled-connection-factory>|1|jndi-params",
        "<pooled-connection-factory name='activemq-ra' entries='/JmsXA'/>|1|Write it as java:/JmsXA",
        "<pooled-connection-factory name='mine' entries='java:/JmsXA'/>|1|only from the factory activemq-ra",
        "<pooled-connection-factory name='far' connectors='far' entries='java:/Far' transaction='none'/>|0|second resource",
        "<connection-factory name='far' discovery-group='far' entries='java:/Far'/>|0|Leave it",
        "<cluster-connection discovery-group='own'/><connection-factory discovery-group='own' entries='java:/Own'/>|1|stays with Artemis",
        "</server><server name='restante'>|0|1 queue",
        "</server><server name='second'>|1|PROBLEM server second",
        "<divert name='copy'/>|1|PROBLEM divert copy",
        "<bridge name='far'/>|1|forward",
        "<jms-topic name='news.#'/>|1|wildcard news.#",
        "<jms-queue name='a' selector='x=1'/>|1|selector of jms-queue a",
        "<address-setting name='#' max-delivery-attempts='-1'/>|1|1,000 attempts",
        "<address-setting name='#' expiry-address='gone'/>|1|No JMS queue",
        "<address-setting name='#' expiry-delay='${x}'/>|1|has no value",
        "<address-setting name='#' address-full-policy='DROP' max-size-bytes='9'/>|1|refuses the send",
        "<address-setting name='orders'/>|0|matches no destination",
        "<connection-factory entries='java:/Mine'/>|1|java:/Mine",
        "<address-setting name='#' redelivery-delay='5s'/>|2|must be a whole number",
        "<jms-queue/>|2|has no name",
        "<open>|2|server.xml:4: This is no well-formed XML"
      })
  void partWithoutACounterpartOrWithAnErrorIsNamed(String part, int exitCode, String text)
      throws IOException {
    assertThat(check(configuration(QUEUE + part).getBytes(UTF_8))).isEqualTo(exitCode);
    assertThat(printed.toString(UTF_8)).contains(text).doesNotContain("secret");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          postgresql://db/shop | true  |
          postgresql://db/shop | true  | <validate-on-match>true</validate-on-match>
          postgresql://db/shop | true  | <valid-connection-checker/><background-validation>true</background-validation>
          postgresql://db/shop | true  | <valid-connection-checker/><validate-on-match>false</validate-on-match>
          postgresql://db/shop | false | <valid-connection-checker/><validate-on-match>${v:true}</validate-on-match>
          mariadb://db/shop    | false | <check-valid-connection-sql>DO 1</check-valid-connection-sql><validate-on-match>true</validate-on-match>
          h2:tcp://db/shop     | true  |
          h2:mem:test          | false |
          """)
  void datasourceThatMayKeepDeadConnectionsHasANote(String url, boolean hasNote, String validation)
      throws IOException {
    String more = validation == null ? "" : "<validation>" + validation + "</validation>";

    assertThat(
            checkDatasource(url, more)
                .contains("NOTE no validation in the datasource java:/ShopDS"))
        .isEqualTo(hasNote);
  }

  @Test
  void datasourceThatAnArchiveDefinesHasNoValidation() throws IOException {
    Files.write(
        directory.resolve("shop.war"),
        zip(
            "WEB-INF/web.xml",
            "<web-app><data-source><name>java:app/Shop</name></data-source></web-app>"
                .getBytes(UTF_8)));

    check(configuration(QUEUE).getBytes(UTF_8), "shop.war");

    assertThat(printed.toString(UTF_8))
        .contains("no validation in the datasource java:app/Shop", "validate-on-match");
  }

  @ParameterizedTest
  @CsvSource({
    "postgresql, true",
    "mariadb, true",
    "h2, true",
    "mysql, false",
    "oracle, false",
    "sqlserver, false",
    "db2, false",
    "derby, false"
  })
  void adviceForADatabaseSaysIfItIsNotTested(String product, boolean isTested) throws IOException {
    assertThat(checkDatasource(product + "://db/shop", "").contains("not tested"))
        .isNotEqualTo(isTested);
  }

  @ParameterizedTest
  @ValueSource(strings = {"UTF-8", "UTF-16", "x-UTF-16LE-BOM", "windows-1252"})
  void fileIsReadAsWindowsSavesIt(String encoding) throws IOException {
    String text =
        (encoding.equals("UTF-8") ? "\uFEFF" : "")
            + configuration("<jms-queue name='Aufträge'/>").replace("\n", "\r\n");

    assertThat(check(text.getBytes(Charset.forName(encoding)), "-o", "out.yaml")).isZero();

    assertThat(directory.resolve("out.yaml")).content().contains(JmsNames.name("Aufträge"));
    assertThat(printed.toString(UTF_8)).contains("decision-table postgresql");
    assertThat(check(text.getBytes(Charset.forName(encoding)), "-o", "out.yaml")).isEqualTo(2);
  }

  @ParameterizedTest
  @CsvSource({"jms.queue.back, true", "jms.queue.shop.orders, false", "gone, false", "'', false"})
  void targetGetsATimeToLiveOnlyWithItsRoute(String expiryAddress, boolean hasRoute)
      throws IOException {
    JsonObject queue =
        queue(
            setting("jms.queue.back", "dead-letter-address='jms.queue.shop.orders'")
                + setting(
                    "jms.queue.shop.*",
                    "expiry-delay='3000' expiry-address='" + expiryAddress + "'"));

    assertThat(Stream.of("defaultTtlSeconds", "expiryQueue", "maxMoves").map(queue::has))
        .containsOnly(hasRoute);
  }

  @ParameterizedTest
  @CsvSource({
    "shop.ord*, true",
    "*p.*d*s, true",
    "shop#, true",
    "sh*.orders.#, true",
    "shop.orders*, false",
    "shop.ord#, false",
    "sh*, false",
    "shop.order**, false",
    "shop.orde*ders, false"
  })
  void wildcardMatchesAsInArtemis(String match, boolean applies) throws IOException {
    assertThat(queue(setting("jms.queue." + match, "last-value-queue='true'")).has("lastValue"))
        .isEqualTo(applies);
  }

  @ParameterizedTest
  @CsvSource({"8.0, 4.0, 1", "20.0, 15.0, 1", "community:20.0, 16.0, 0"})
  void olderSchemaNamesTheServersThatRestanteNeeds(String root, String messaging, int exitCode)
      throws IOException {
    String file = configuration(QUEUE).replace("community:20.0", root).replace("17.0", messaging);

    assertThat(check(file.getBytes(UTF_8))).isEqualTo(exitCode);
    assertThat(printed.toString(UTF_8)).containsOnlyOnce("needs WildFly 35").contains("1 queue");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      value = {
        "resource-adapters|<resource-adapter id='wmq.jmsra.rar'/>|0|NOTE the resource adapter wmq.jmsra.rar",
        "resource-adapters|<resource-adapter id='wmq'><connection-definition jndi-name='java:/JmsXA'/></resource-adapter>|1|the name java:/JmsXA",
        "ee|<default-bindings jms-connection-factory='java:/Mine'/>|1|the default factory java:/Mine",
        "naming|<lookup name='java:/Mine' lookup='ConnectionFactory'/>|1|RESTANTE_LOCAL_JMS"
      })
  void factoryInAnotherSubsystemIsNamed(String name, String part, int exitCode, String text)
      throws IOException {
    String subsystem =
        "<profile><subsystem xmlns='urn:jboss:domain:%s:6.0'>%s</subsystem>".formatted(name, part);

    assertThat(check(configuration("").replace("<profile>", subsystem).getBytes(UTF_8)))
        .isEqualTo(exitCode);
    assertThat(printed.toString(UTF_8)).contains(text);
  }

  @Test
  void profileOfADomainHasItsIncludesAndThePropertiesOfItsGroup() throws IOException {
    byte[] domain =
        """
        <domain xmlns="urn:jboss:domain:20.0">
        <system-properties><property name="queue" value="ofDomain"/></system-properties>
        <profiles><profile name="shop" includes="base"/>
        <profile name="old"><subsystem xmlns="urn:jboss:domain:messaging:3.0"/></profile>
        <profile name="base"><subsystem xmlns="urn:jboss:domain:messaging-activemq:17.0">
        <server name="default"><jms-queue name="${queue}"/></server></subsystem></profile></profiles>
        <server-groups><server-group name="a" profile="shop">
        <system-properties><property name="queue" value="ofGroup"/></system-properties></server-group>
        <server-group name="b" profile="shop"/></server-groups></domain>
        """
            .getBytes(UTF_8);

    assertThat(check(domain, "--profile=shop", "--json")).isZero();
    assertThat(printed.toString(UTF_8)).contains("ofGroup", "the properties of server-group b");
    assertThat(check(domain, "--profile=base", "--json")).isZero();
    assertThat(printed.toString(UTF_8)).contains("ofDomain");
    assertThat(check(domain, "--profile=shop", "--json", "-Dqueue=ofHost")).isZero();
    assertThat(printed.toString(UTF_8)).contains("ofHost");
    assertThat(check(domain)).isEqualTo(2);
    assertThat(printed.toString(UTF_8)).contains("--profile", "shop, old, base");
    assertThat(check(domain, "--profile=missing")).isEqualTo(2);
    assertThat(check(configuration("").getBytes(UTF_8), "--profile=shop")).isEqualTo(2);
  }

  @Test
  void timeToLiveDeletesMessagesOnlyIfArtemisHasNoExpiryAddress() throws IOException {
    assertThat(
            queue(setting("#", "expiry-delay='3000' expiry-address='gone'"))
                .has("defaultTtlSeconds"))
        .isFalse();
    assertThat(queue(setting("#", "expiry-delay='3000'")).number("defaultTtlSeconds")).isEqualTo(3);
    assertThat(printed.toString(UTF_8)).contains("are deleted, as in Artemis");
  }

  @Test
  void fileThatIsForeignOrBeyondALimitIsRefused() throws IOException {
    Path other = Files.writeString(directory.resolve("other.txt"), "secret");
    Map<String, String> refusals =
        Map.of(
            "",
            "well-formed",
            "<configuration xmlns='urn:activemq'/>",
            "move its clients to AMQP",
            "<host xmlns='urn:jboss:domain:20.0'/>",
            "Give the domain.xml",
            configuration("").replace("messaging-activemq:17.0", "messaging:3.0"),
            "HornetQ. Restante needs WildFly 35",
            "<domain/>",
            "no standalone",
            "<a>".repeat(101),
            "100 levels",
            " ".repeat(17 << 20),
            "16 MiB",
            "<!DOCTYPE server [<!ENTITY e SYSTEM '" + other.toUri() + "'>]><server>&e;</server>",
            "entit");

    for (Map.Entry<String, String> refusal : refusals.entrySet()) {
      assertThat(check(refusal.getKey().getBytes(UTF_8))).isEqualTo(2);
      assertThat(printed.toString(UTF_8)).contains(refusal.getValue()).doesNotContain("secret");
    }
  }

  @Test
  void archivesInArchivesAreSearchedUpToALimit() throws IOException {
    byte[] server = configuration("").getBytes(UTF_8);
    byte[] war =
        zip(
            "lib.jar",
            zip(
                "spring.xml",
                "java:/ConnectionFactory org.apache.activemq.artemis.api".getBytes(UTF_8)));
    Files.write(directory.resolve("shop.ear"), zip("shop.war", war));
    Files.write(directory.resolve("deep.ear"), zip("a.jar", zip("b.jar", zip("c.jar", war))));
    Files.write(directory.resolve("cut.ear"), zip("shop.war", Arrays.copyOf(war, 20)));
    Files.write(directory.resolve("cut.war"), Arrays.copyOf(war, 50));

    assertThat(check(server, "shop.ear")).isOne();
    assertThat(printed.toString(UTF_8))
        .contains(
            "shop.ear!/shop.war!/lib.jar!/spring.xml",
            "a use of java:/ConnectionFactory",
            "classes of Artemis");
    for (String broken : List.of("deep.ear", "cut.ear", "cut.war", "missing.war")) {
      assertThat(check(server, broken)).isEqualTo(2);
      assertThat(printed.toString(UTF_8)).contains(broken);
    }
  }

  @Test
  void descriptorsAndPropertiesOfAnUnpackedArchiveAreMerged() throws IOException {
    Path descriptors = Files.createDirectories(directory.resolve("shop/META-INF"));
    Files.writeString(
        descriptors.resolve("ejb-jar.xml"),
        bean(
            Map.of(
                "destination",
                "news",
                "destinationType",
                "Topic",
                "subscriptionDurability",
                "Durable",
                "subscriptionName",
                "old")));
    Files.writeString(
        descriptors.resolve("jboss-ejb3.xml"),
        bean(Map.of("subscriptionName", "${name:usual}", "messageSelector", "kind = 'XPATH '")));
    Files.writeString(descriptors.resolve("jboss.properties"), "name=billing");

    assertThat(check(configuration("").getBytes(UTF_8), "shop", "-o", "out.yaml")).isZero();

    assertThat(directory.resolve("out.yaml"))
        .content()
        .contains("billing:")
        .doesNotContain("old", "usual");
  }

  private static String bean(Map<String, String> properties) {
    return properties.entrySet().stream()
        .map(
            each ->
                "<%1$s><%1$s-name>%2$s</%1$s-name><%1$s-value>%3$s</%1$s-value></%1$s>"
                    .formatted("activation-config-property", each.getKey(), each.getValue()))
        .collect(
            Collectors.joining(
                "",
                "<ejb-jar><!-- java:/ConnectionFactory --><message-driven><ejb-name>A</ejb-name>",
                "</message-driven></ejb-jar>"));
  }

  private JsonObject queue(String settings) throws IOException {
    check(configuration(QUEUE + settings).getBytes(UTF_8), "--json", "-Dgiven=5");
    return JsonObject.parse(printed.toString(UTF_8))
        .object("definitions")
        .object("domains")
        .object("main")
        .object("queues")
        .object("shop.orders");
  }

  private String checkDatasource(String url, String more) throws IOException {
    String text =
        configuration(QUEUE)
            .replace(
                "postgresql://db2/shop?password=secret</connection-url>",
                url + "</connection-url>" + more);
    assertThat(check(text.getBytes(UTF_8))).isZero();
    return printed.toString(UTF_8);
  }

  private int check(byte[] configuration, String... more) throws IOException {
    Files.write(directory.resolve("server.xml"), configuration);
    printed.reset();
    Terminal terminal =
        new Terminal(
            InputStream.nullInputStream(), printed, printed, Map.of("SHOP_TRIES", "6"), directory);
    return Restantectl.run(
        terminal,
        Stream.concat(Stream.of("from-artemis", "server.xml"), Stream.of(more))
            .toArray(String[]::new));
  }

  private static String setting(String match, String values) {
    return "<address-setting name='%s' %s/>".formatted(match, values);
  }

  /** The namespaces are those of WildFly 39. */
  private static String configuration(String messaging) {
    return """
        <?xml version="1.0" encoding="UTF-8"?>
        <server xmlns="urn:jboss:domain:community:20.0"><system-properties><property name="in.file" value="7"/>
        <property name="circle" value="${circle}"/></system-properties><profile>
        <subsystem xmlns="urn:jboss:domain:messaging-activemq:17.0"><server name="default">%s</server></subsystem>
        <subsystem xmlns="urn:jboss:domain:datasources:7.0"><datasources><datasource jndi-name="java:/ShopDS">
        <connection-url>jdbc:postgresql://db2/shop?password=secret</connection-url>
        </datasource></datasources></subsystem></profile></server>
        """
        .formatted(messaging);
  }

  private static byte[] zip(String name, byte[] content) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (ZipOutputStream zip = new ZipOutputStream(bytes)) {
      zip.putNextEntry(new ZipEntry(name));
      zip.write(content);
    }
    return bytes.toByteArray();
  }
}
