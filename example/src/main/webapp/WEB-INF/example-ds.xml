<?xml version="1.0" encoding="UTF-8"?>
<!-- A database in WildFly's H2. Without WRITE_DELAY=0, a crash would lose its last commits. -->
<datasources xmlns="http://www.jboss.org/ironjacamar/schema">
  <datasource jndi-name="java:jboss/datasources/BookingsDS" pool-name="BookingsDS">
    <connection-url>jdbc:h2:${jboss.server.data.dir}/bookings;WRITE_DELAY=0</connection-url>
    <driver>h2</driver>
    <!-- With a database server, this replaces the connections that its restart has closed. -->
    <validation>
      <check-valid-connection-sql>SELECT 1</check-valid-connection-sql>
      <validate-on-match>true</validate-on-match>
    </validation>
  </datasource>
</datasources>
