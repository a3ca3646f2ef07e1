<?xml version="1.0" encoding="UTF-8"?>
<module name="io.restante.jms" xmlns="urn:jboss:module:1.9">
  <resources>
    <!-- WildFly reads the descriptor of a resource adapter only from a directory. -->
    <resource-root path="adapter"/>
    <resource-root path="restante-adapter.jar"/>
    <resource-root path="qpid-jms-client.jar"/>
  </resources>
  <dependencies>
    <module name="io.netty.netty-buffer"/>
    <module name="io.netty.netty-common"/>
    <module name="io.netty.netty-transport"/>
    <module name="jakarta.jms.api"/>
    <module name="jakarta.resource.api"/>
    <module name="jakarta.transaction.api"/>
    <module name="java.management"/>
    <module name="java.naming"/>
    <module name="java.transaction.xa"/>
    <module name="org.apache.qpid.proton"/>
    <module name="org.jboss.logging"/>
    <module name="org.slf4j"/>
  </dependencies>
</module>
