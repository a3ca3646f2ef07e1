<?xml version="1.0" encoding="UTF-8"?>
<jboss:ejb-jar xmlns:jboss="urn:jboss:jakartaee:1.0" xmlns="https://jakarta.ee/xml/ns/jakartaee"
               xmlns:r="urn:resource-adapter-binding:2.0" version="4.0">
  <enterprise-beans>
    <session>
      <ejb-name>PoolsStart</ejb-name>
      <resource-ref>
        <res-ref-name>ownPool</res-ref-name>
        <res-type>javax.sql.DataSource</res-type>
        <!-- A server with earlier scripts has neither the property nor the second pool. -->
        <lookup-name>${io.restante.own-pool:java:jboss/datasources/RestanteDS}</lookup-name>
      </resource-ref>
    </session>
  </enterprise-beans>
  <assembly-descriptor>
    <!-- These beans consume from Artemis, also if Restante is the server's default for message-driven beans. -->
    <r:resource-adapter-binding>
      <ejb-name>AcknowledgementConsumer</ejb-name>
      <r:resource-adapter-name>activemq-ra</r:resource-adapter-name>
    </r:resource-adapter-binding>
    <r:resource-adapter-binding>
      <ejb-name>RedriveConsumer</ejb-name>
      <r:resource-adapter-name>activemq-ra</r:resource-adapter-name>
    </r:resource-adapter-binding>
    <r:resource-adapter-binding>
      <ejb-name>WebhookConsumer</ejb-name>
      <r:resource-adapter-name>activemq-ra</r:resource-adapter-name>
    </r:resource-adapter-binding>
  </assembly-descriptor>
</jboss:ejb-jar>
