package io.restante.ctl.artemis;

import static io.restante.ctl.artemis.FindingRule.note;
import static io.restante.ctl.artemis.FindingRule.problem;

import java.util.List;
import java.util.regex.Pattern;

/**
 * Says what becomes of each property of Artemis's {@code ActiveMQActivationSpec}. The patterns
 * match {@code name=value}. Names are case-sensitive, as in WildFly.
 */
final class ActivationProperties {
  private static final String NAMED = "the activation property %s";

  /** Properties that work as in Artemis, and values that ask for nothing. */
  private static final Pattern UNCHANGED =
      Pattern.compile(
          """
          (?sx)(destination|destinationLookup|subscriptionName|clientI[dD]|messageSelector)=.*
          |(shareSubscriptions|connectorClassName|user|userName|password)=.*
          |destinationType=(?i:((jakarta|javax)[.]jms[.])?(Queue|Topic|Destination))
          |acknowledgeMode=(?i:(Auto|Dups[-_]ok)[-_]acknowledge)
          |subscriptionDurability=(Durable|(?i:NonDurable))
          |maxSession=0*([1-9][0-9]{0,2}|1000)|transactionTimeout=[0-9]{1,9}|useJNDI=(?i:true|false)
          |useLocalTx=(?i:false)|consumerMaxRate=-1|(queue|topic)Prefix=jms[.](queue|topic)[.]
          """);

  /** The first rule that matches the beginning applies. */
  private static final List<FindingRule> RULES =
      List.of(
          problem(NAMED, "maxSession=", "It must be 1 to 1000."),
          problem(NAMED, "transactionTimeout=", "It must be a number of seconds, or 0."),
          problem(NAMED, "useJNDI=", "It must be true or false."),
          problem(NAMED, "destinationType=", "It must be jakarta.jms.Queue or jakarta.jms.Topic."),
          problem(NAMED, "acknowledgeMode=", "Restante refuses this value. Remove the property."),
          problem(
              NAMED,
              "subscriptionDurability=",
              "Artemis takes this value for NonDurable, and Restante does not. Write Durable or NonDurable."),
          note(
              NAMED,
              "connectionFactoryLookup=(" + JmsUsageCheck.MOVED_FACTORY + ")$",
              "It has no effect, because an MDB needs no connection."),
          problem(
              NAMED,
              "connectionFactoryLookup=",
              "It has no effect. If the factory is that of another broker, let the MDB name its resource adapter. Otherwise remove the property, and give the MDB the user and the clientId of the factory."),
          problem(
              NAMED,
              "(queue|topic)Prefix=",
              "It has no effect. Remove the property, and write the whole name into destination."),
          problem(
              NAMED,
              "useLocalTx=",
              "It has no effect. If the MDB has a transaction, a rollback returns its message. Remove the property. To keep the message out of the transaction, make the MDB NOT_SUPPORTED."),
          problem(
              NAMED,
              "consumerMaxRate=",
              "It has no effect. Remove the property. A queue has maxLeasesPerSecond, for all its consumers together."),
          problem(
              NAMED,
              "deserialization(Black|White|Deny|Allow)List=",
              "It has no effect, so it protects no ObjectMessage. Put the classes into the server's jdk.serialFilter, and remove the property."),
          note(
              NAMED,
              "consumerWindowSize=",
              "It has no effect. A fast MDB prefetches messages, and releases them if it does not begin them within 200 ms."),
          note(
              NAMED,
              "(useDLQ|[dD]LQ(JNDIName|Handler|MaxResent)|providerAdapterJNDI|keepAlive(Millis)?|reconnectInterval|minSession|maxMessages)=",
              "It has no effect, as in Artemis."),
          note(
              NAMED,
              """
              (?x)(singleConnection|rebalanceConnections|setup(Attempts|Interval)|connectionParameters
              |allowLocalTransactions|hA|cache(LargeMessagesClient|Destinations)|compressLargeMessage
              |compressionLevel|connectionLoadBalancingPolicyClassName|connectionTTL
              |discovery(LocalBindAddress|Port|RefreshTimeout|InitialWaitTimeout)
              |(dupsOK|transaction)BatchSize|clientFailureCheckPeriod|call(Failover)?Timeout
              |(confirmation|producer)WindowSize|failoverOnInitialConnection|producerMaxRate
              |minLargeMessageSize|blockOn(Acknowledge|(Non)?DurableSend)|autoGroup|groupID|preAcknowledge
              |retryInterval(Multiplier)?|maxRetryInterval|(reconnect|initialConnect)Attempts
              |useGlobalPools|(scheduledT|t)hreadPoolMaxSize|enable(1xPrefixes|SharedClientID)
              |initialMessagePacketSize|protocolManagerFactoryStr)=
              """,
              "It tunes the connection to Artemis. An MDB on Restante has no connection, so WildFly logs a warning and ignores the property."),
          note(
              "the unknown activation property %s",
              "",
              "Neither Restante nor Artemis 2.44 has it, so WildFly ignores it. Check its spelling and its case."));

  private ActivationProperties() {}

  /** Reports a property without its value, which may be a secret. */
  static void check(String name, String value, String where, Report report) {
    String property = name + "=" + value;
    if (!UNCHANGED.matcher(property).matches()) {
      RULES.stream()
          .filter(rule -> rule.pattern().matcher(property).lookingAt())
          .findFirst()
          .orElseThrow()
          .report(report, where, name);
    }
  }
}
