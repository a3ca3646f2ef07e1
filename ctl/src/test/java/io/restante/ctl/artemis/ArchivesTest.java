package io.restante.ctl.artemis;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.restante.ctl.Restantectl;
import io.restante.ctl.terminal.Terminal;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;

/**
 * The findings in an unpacked EAR. {@code AdviceIT} has compiled classes, and follows the advice.
 */
class ArchivesTest {
  private static final String SERVER =
      """
      <server xmlns="urn:jboss:domain:20.0"><profile>
      <subsystem xmlns="urn:jboss:domain:messaging-activemq:17.0"><server name="default">
      <in-vm-connector name="in-vm" server-id="0"/>
      <pooled-connection-factory name="activemq-ra" entries="java:/JmsXA" connectors="in-vm"/>
      </server></subsystem></profile></server>
      """;
  private static final Map<String, String> SERVERS =
      Map.of(
          "single", SERVER,
          "domain",
              SERVER
                  .replace("<server xmlns", "<domain xmlns")
                  .replace("</profile></server>", "</profile></domain>"),
          "cluster", SERVER.replace("<in-vm-c", "<cluster-connection name='c'/><in-vm-c"),
          "jgroups",
              SERVER.replace(
                  "<profile>", "<profile><subsystem xmlns='urn:jboss:domain:jgroups:9.0'/>"));

  @TempDir Path directory;

  private String server = SERVER;

  @ParameterizedTest
  @CsvSource({
    "useLocalTx, true, PROBLEM the activation property useLocalTx",
    "useLocalTx, false,",
    "destinationLookup, queue/a, PROBLEM the unbound JNDI name queue/a",
    "password, ${secret},",
    "maxSession, ${slots:4},",
    "queuePrefix, jms.queue.,",
    "subscriptionDurability, durable, PROBLEM the activation property subscriptionDurability",
    "subscriptionDurability, Durable, NOTE a durable subscription that is not shared",
    "connectionFactoryLookup, java:/JmsXA, NOTE the activation property connectionFactoryLookup",
    "connectorClassName, org.apache.activemq.artemis.core.remoting.Netty, PROBLEM a bean on a remote broker",
    "jgroupsChannelName, ee, PROBLEM a bean on a remote broker",
    "messageSelector, JMSRedelivered = TRUE, PROBLEM the selector JMSRedelivered",
    "hA, true, NOTE the activation property hA",
    "dLQMaxResent, 3, NOTE the activation property dLQMaxResent",
    "MaxSession, secret, NOTE the unknown activation property MaxSession"
  })
  void activationPropertyIsJudgedByItsValue(String name, String value, String finding)
      throws IOException {
    write("a.jar/META-INF/ejb-jar.xml", bean(name, value));

    assertFinding(finding);
  }

  @ParameterizedTest
  @CsvSource({
    "domain, maxSession, 1, ordering: STRICT_PER_KEY",
    "cluster, maxSession, ${slots:1}, ordering: STRICT_PER_KEY",
    "jgroups, maxSession, 01, ordering: STRICT_PER_KEY",
    "domain, subscriptionDurability, Durable, maxWindow: 1",
    "domain, destinationType, jakarta.jms.Topic,",
    "domain, maxSession, 11,",
    "single, maxSession, 1,"
  })
  void singleSessionKeepsNoOrderOnSeveralNodes(
      String kind, String name, String value, String remedy) throws IOException {
    server = SERVERS.get(kind);
    write("a.jar/META-INF/ejb-jar.xml", bean(name, value));

    assertFinding(remedy == null ? null : "PROBLEM an MDB with maxSession=1 on several nodes");
    if (remedy != null) {
      assertThat(check()).contains(remedy);
    }
  }

  @Test
  void twoArchivesMustNotDefineOneFactory() throws IOException {
    String descriptor =
        "<application><jms-connection-factory><name>java:app/F</name></jms-connection-factory></application>";
    write("META-INF/application.xml", descriptor);
    write("../stock.ear/META-INF/application.xml", descriptor);

    assertThat(check()).doesNotContain("in two archives");
    assertThat(check("stock.ear")).contains("PROBLEM the factory java:app/F in two archives");
  }

  @Test
  void beanOfAnotherBrokerKeepsItsPropertiesAndGetsNoQueue() throws IOException {
    write("a.jar/META-INF/ejb-jar.xml", bean("userName", "mq"));
    write(
        "a.jar/META-INF/jboss-ejb3.xml",
        """
        <ejb-jar><resource-adapter-binding><ejb-name>*</ejb-name>
        <resource-adapter-name>wmq.jmsra.rar</resource-adapter-name></resource-adapter-binding></ejb-jar>
        """);

    assertFinding("NOTE a bean on the resource adapter wmq.jmsra.rar");
    assertThat(check()).contains("0 queues");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          jboss-web.xml|<a><jndi-name> ConnectionFactory </jndi-name></a>|PROBLEM a use of java:/ConnectionFactory
          spring.xml|<a jndi-name="ConnectionFactory"/>|PROBLEM a use of java:/ConnectionFactory
          application.yml|jndi-name: ConnectionFactory|PROBLEM a use of java:/ConnectionFactory
          a.properties|factory=jms/RemoteConnectionFactory|PROBLEM a use of jms/RemoteConnectionFactory
          a.properties|# factory=java:/ConnectionFactory|
          a.properties|factory=java:/ConnectionFactoryOfMq|
          web.xml|<a><res-ref-name>ConnectionFactory</res-ref-name></a>|
          web.xml|<a><res-type>jakarta.jms.XAConnectionFactory</res-type></a>|PROBLEM a use of XAConnectionFactory
          web.xml|<a><resource-ref res-type="jakarta.jms.ConnectionFactory" lookup-name="mq"/></a>|NOTE a use of mq
          web.xml|<a><jms-destination><colour/></jms-destination></a>|PROBLEM the unknown element colour
          log4j2.xml|<Logger name="org.apache.activemq.artemis.core"/>|
          a.properties|header=_AMQ_SCHED_DELIVERY|
          a.properties|header=_AMQ_DUPL_ID|NOTE a use of _AMQ_DUPL_ID
          """)
  void nameIsFoundOnlyWhereItIsUsed(String file, String text, String finding) throws IOException {
    write("a.war/WEB-INF/" + file, text);

    assertFinding(finding);
  }

  @ParameterizedTest
  @CsvSource({
    "Queue, selector, a=1, PROBLEM the selector of the destination java:/a",
    "Topic, selector, a=1, NOTE the property selector",
    "Queue, durable, true,",
    "Queue, durable, false, NOTE the property durable",
    "Queue, colour, secret, NOTE the property colour"
  })
  void propertyOfADestinationIsNamed(String type, String name, String value, String finding)
      throws IOException {
    write(
        "META-INF/application.xml",
        """
        <application><jms-destination><name>java:/a</name><destination-name>a</destination-name>
        <interface-name>jakarta.jms.%s</interface-name><property><name>%s</name><value>%s</value></property>
        </jms-destination></application>
        """
            .formatted(type, name, value));

    assertFinding(finding);
  }

  @ParameterizedTest
  @CsvSource({
    "a.war/, '',",
    "'', export,",
    "'', '', PROBLEM the factory",
    "b.war/, '', PROBLEM the factory"
  })
  void factoryNeedsTheAdapterInItsOwnModule(String module, String option, String finding)
      throws IOException {
    write(module + "META-INF/MANIFEST.MF", "Dependencies: other, io.rest\r\n ante.jms " + option);
    write(
        "a.war/WEB-INF/web.xml",
        """
        <web-app><jms-connection-factory><name>java:app/a</name><resource-adapter>restante</resource-adapter>
        <interface-name>jakarta.jms.ConnectionFactory</interface-name><user/><password/><client-id/>
        </jms-connection-factory></web-app>
        """);

    assertFinding(finding);
  }

  @ParameterizedTest
  @CsvSource({
    "lib/log4j-core.jar/org/apache/logging, javax, setMessageListener, NOTE a library for javax.jms",
    "lib/rare.jar/rare, javax, close, NOTE a library for javax.jms",
    "lib/spring-jms.jar/org/springframework, jakarta, setMessageListener, NOTE a library for jakarta.jms",
    "lib/shop.jar/shop, jakarta, setMessageListener, PROBLEM a call of Session.setMessageListener",
    "a.jar/shop, javax, close, PROBLEM a use of javax.jms",
    "a.jar/shop, jakarta, close,",
    "a.jar/shop, jakarta, getJMSRedelivered, NOTE a use of getJMSRedelivered",
    "a.jar/shop, jakarta, setDeliveryMode, NOTE NON_PERSISTENT",
    "a.jar/shop, jakarta, setDeliveryDelay, NOTE a delivery delay",
    "a.jar/shop, jakarta, setTimeToLive, NOTE a time to live",
    "a.jar/shop, jakarta, commit, NOTE a call of Session.commit"
  })
  void callCountsUnlessItIsInALibrary(String folder, String api, String method, String finding)
      throws IOException {
    ClassWriter type = new ClassWriter(0);
    type.visit(Opcodes.V17, 0, "A", null, "java/lang/Object", null);
    MethodVisitor code = type.visitMethod(0, "run", "()V", null, null);
    code.visitInsn(Opcodes.ICONST_1);
    code.visitMethodInsn(Opcodes.INVOKEINTERFACE, api + "/jms/Session", method, "(I)V", true);
    Files.write(inArchive(folder + "/A.class"), type.toByteArray());

    assertFinding(finding);
  }

  @ParameterizedTest
  @ValueSource(strings = {" ", "java:jboss/exported/"})
  void longRepetitiveFileIsSearchedToTheEnd(String part) throws IOException {
    write("a.properties", "value=" + part.repeat((1 << 20) / part.length()) + " JMSXGroupID");

    assertFinding("NOTE a use of JMSXGroupID");
  }

  @Test
  void useOfGroupsGetsTheAdviceThatKeepsDelaysOutOfTheOrder() throws IOException {
    write("a.properties", "value=JMSXGroupID");

    assertThat(check().replaceAll("\\s+", " ")).contains("STRICT_PER_KEY and messageGroups: true");
  }

  /** Null means that the archive has no finding. */
  private void assertFinding(String finding) throws IOException {
    String printed = check();
    assertThat(printed).contains("To write the definitions").doesNotContain("secret");
    if (finding == null) {
      assertThat(printed).doesNotContain("shop.ear");
    } else if (finding.startsWith("NOTE")) {
      assertThat(printed).contains(finding).doesNotContain("PROBLEM");
    } else {
      assertThat(printed).contains(finding).containsOnlyOnce("PROBLEM");
    }
  }

  private String check(String... moreArchives) throws IOException {
    Files.writeString(directory.resolve("server.xml"), server);
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    Terminal terminal = new Terminal(InputStream.nullInputStream(), out, out, Map.of(), directory);
    Restantectl.run(
        terminal,
        Stream.concat(Stream.of("from-artemis", "server.xml", "shop.ear"), Stream.of(moreArchives))
            .toArray(String[]::new));
    return out.toString(UTF_8);
  }

  private void write(String file, String text) throws IOException {
    Files.writeString(inArchive(file), text);
  }

  private Path inArchive(String file) throws IOException {
    Path path = directory.resolve("shop.ear").resolve(file).normalize();
    Files.createDirectories(path.getParent());
    return path;
  }

  private static String bean(String name, String value) {
    return "<ejb-jar><message-driven><ejb-name>A</ejb-name>%s%s%s</message-driven></ejb-jar>"
        .formatted(
            property("destination", "a"), property("maxSession", "1"), property(name, value));
  }

  private static String property(String name, String value) {
    return "<%1$s><%1$s-name>%2$s</%1$s-name><%1$s-value>%3$s</%1$s-value></%1$s>"
        .formatted("activation-config-property", name, value);
  }
}
