<?xml version="1.0" encoding="UTF-8"?>
<jboss-deployment-structure xmlns="urn:jboss:deployment-structure:1.3">
  <deployment>
    <exclude-subsystems>
      <!-- Restante has no SOAP services. With this subsystem, WildFly deploys an application only after all its ports are
           served. A wrong TLS certificate would stop HTTP too. -->
      <subsystem name="webservices"/>
    </exclude-subsystems>
    <dependencies>
      <!-- Flyway scans the migrations through the server's virtual file system. -->
      <module name="org.jboss.vfs"/>
      <!-- The HTTP client of webhooks sets options of sockets with it. -->
      <module name="jdk.net"/>
    </dependencies>
  </deployment>
  <sub-deployment name="restante-ejb.jar">
    <dependencies>
      <!-- The API of metrics, also where the server has no Micrometer subsystem. -->
      <module name="io.micrometer"/>
    </dependencies>
  </sub-deployment>
  <sub-deployment name="restante-web.war">
    <exclusions>
      <!-- For S/MIME, which Restante does not speak: it would load all of Bouncy Castle at every start. -->
      <module name="org.jboss.resteasy.resteasy-crypto"/>
    </exclusions>
    <dependencies>
      <!-- The server's Jackson. -->
      <module name="com.fasterxml.jackson.core.jackson-annotations"/>
      <module name="com.fasterxml.jackson.core.jackson-core"/>
      <module name="com.fasterxml.jackson.core.jackson-databind"/>
      <module name="com.fasterxml.jackson.datatype.jackson-datatype-jsr310"/>
      <module name="io.micrometer"/>
      <!-- Whether the client of a suspended request is still there. -->
      <module name="io.undertow.core"/>
      <module name="io.undertow.servlet"/>
      <module name="org.jboss.xnio"/>
      <!-- The queues of the server's Artemis, for findings and the move of their messages. -->
      <module name="org.apache.activemq.artemis" optional="true">
        <imports>
          <include path="org/apache/activemq/**"/>
          <exclude path="**"/>
        </imports>
      </module>
      <module name="org.apache.activemq.artemis.client" optional="true">
        <imports>
          <include path="org/apache/activemq/**"/>
          <exclude path="**"/>
        </imports>
      </module>
      <!-- The resource adapter, which a server with earlier scripts lacks. Its Qpid is not that of the EAR. -->
      <module name="io.restante.jms" optional="true">
        <imports>
          <include path="io/restante/jms/spi"/>
          <exclude path="**"/>
        </imports>
      </module>
    </dependencies>
  </sub-deployment>
  <sub-deployment name="restante-operator.war">
    <!-- It has only static files. -->
    <exclude-subsystems>
      <subsystem name="batch-jberet"/>
      <subsystem name="jaxrs"/>
      <subsystem name="jpa"/>
      <subsystem name="microprofile-openapi-smallrye"/>
      <subsystem name="webservices"/>
      <subsystem name="weld"/>
    </exclude-subsystems>
  </sub-deployment>
</jboss-deployment-structure>
