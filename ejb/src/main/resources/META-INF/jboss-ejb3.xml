<?xml version="1.0" encoding="UTF-8"?>
<jboss:ejb-jar xmlns:jboss="urn:jboss:jakartaee:1.0" xmlns="https://jakarta.ee/xml/ns/jakartaee"
               xmlns:r="urn:resource-adapter-binding:2.0" xmlns:p="urn:ejb-pool:2.0" xmlns:tx="urn:trans-timeout:2.0"
               version="4.0">
  <enterprise-beans>
    <session>
      <ejb-name>PoolsStart</ejb-name>
      <resource-ref>
        <res-ref-name>ownPool</res-ref-name>
        <res-type>javax.sql.DataSource</res-type>
        <!-- With the default, a server without the second pool gets an error that names the remedy. -->
        <lookup-name>${io.restante.own-pool:java:jboss/datasources/RestanteDS}</lookup-name>
      </resource-ref>
    </session>
  </enterprise-beans>
  <assembly-descriptor>
    <!-- Only a shared server has the property. With -1, the timeout of the server applies. -->
    <container-transaction>
      <method>
        <ejb-name>*</ejb-name>
        <method-name>*</method-name>
      </method>
      <tx:trans-timeout>
        <tx:timeout>${io.restante.transaction-timeout:-1}</tx:timeout>
        <tx:unit>Seconds</tx:unit>
      </tx:trans-timeout>
    </container-transaction>
    <!-- This bean runs the handlers of applications. -->
    <container-transaction>
      <method>
        <ejb-name>InboxTransaction</ejb-name>
        <method-name>*</method-name>
      </method>
      <tx:trans-timeout>
        <tx:timeout>-1</tx:timeout>
        <tx:unit>Seconds</tx:unit>
      </tx:trans-timeout>
    </container-transaction>
    <p:pool>
      <ejb-name>*</ejb-name>
      <p:bean-instance-pool-ref>${io.restante.threads:slsb-strict-max-pool}</p:bean-instance-pool-ref>
    </p:pool>
    <!-- These beans consume from Artemis, also if Restante is the server's default for message-driven beans. -->
    <r:resource-adapter-binding>
      <ejb-name>AcknowledgementConsumer</ejb-name>
      <r:resource-adapter-name>${io.restante.own-broker:activemq-ra}</r:resource-adapter-name>
    </r:resource-adapter-binding>
    <r:resource-adapter-binding>
      <ejb-name>RedriveConsumer</ejb-name>
      <r:resource-adapter-name>${io.restante.own-broker:activemq-ra}</r:resource-adapter-name>
    </r:resource-adapter-binding>
    <r:resource-adapter-binding>
      <ejb-name>WebhookConsumer</ejb-name>
      <r:resource-adapter-name>${io.restante.own-broker:activemq-ra}</r:resource-adapter-name>
    </r:resource-adapter-binding>
  </assembly-descriptor>
</jboss:ejb-jar>
