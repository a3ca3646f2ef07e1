<?xml version="1.0" encoding="UTF-8"?>
<!-- A database in WildFly's H2. Without WRITE_DELAY=0, a crash would lose its last commits. -->
<datasources xmlns="http://www.jboss.org/ironjacamar/schema">
  <datasource jndi-name="java:jboss/datasources/DispatchDS" pool-name="DispatchDS">
    <connection-url>jdbc:h2:${jboss.server.data.dir}/dispatch;WRITE_DELAY=0;LOCK_TIMEOUT=10000</connection-url>
    <driver>h2</driver>
  </datasource>
</datasources>
