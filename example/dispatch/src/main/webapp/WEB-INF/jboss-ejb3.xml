<?xml version="1.0" encoding="UTF-8"?>
<!-- With RESTANTE_DEFAULT_JMS=true, an application needs neither this file nor @JMSConnectionFactory. -->
<jboss:ejb-jar xmlns:jboss="urn:jboss:jakartaee:1.0" xmlns="https://jakarta.ee/xml/ns/jakartaee"
               xmlns:r="urn:resource-adapter-binding:2.0" version="4.0">
  <assembly-descriptor>
    <r:resource-adapter-binding>
      <ejb-name>*</ejb-name>
      <r:resource-adapter-name>restante</r:resource-adapter-name>
    </r:resource-adapter-binding>
  </assembly-descriptor>
</jboss:ejb-jar>
