<?xml version="1.0" encoding="UTF-8"?>
<persistence xmlns="https://jakarta.ee/xml/ns/persistence" version="3.1">
  <persistence-unit name="restante" transaction-type="JTA">
    <jta-data-source>java:jboss/datasources/RestanteDS</jta-data-source>
    <exclude-unlisted-classes>false</exclude-unlisted-classes>
    <shared-cache-mode>NONE</shared-cache-mode>
    <validation-mode>NONE</validation-mode>
    <properties>
      <!-- Only the transactions of applications use the datasource above. All other work has its own pool. -->
      <property name="hibernate.connection.provider_class" value="io.restante.platform.database.pool.PoolsProvider"/>
      <!-- The schema is Flyway's alone. -->
      <property name="jakarta.persistence.schema-generation.database.action" value="none"/>
      <!-- WildFly registers the unit before CDI looks for it, not in a race with it, in which the deployment
           now and then failed: "service jboss.persistenceunit… not found". -->
      <property name="wildfly.jpa.twophasebootstrap" value="false"/>
      <property name="jboss.as.jpa.classtransformer" value="true"/>
      <!-- Hibernate asks the database for nothing when it starts, since the database may come up later. -->
      <property name="hibernate.boot.allow_jdbc_metadata_access" value="false"/>
      <property name="jakarta.persistence.database-product-name" value="MariaDB"/>
      <property name="jakarta.persistence.database-major-version" value="10"/>
      <property name="jakarta.persistence.database-minor-version" value="11"/>
      <property name="hibernate.jdbc.time_zone" value="UTC"/>
      <!-- Rows of one flush travel together; same-table statements are put side by side for it. -->
      <property name="hibernate.jdbc.batch_size" value="256"/>
      <property name="hibernate.order_inserts" value="true"/>
      <property name="hibernate.order_updates" value="true"/>
      <property name="hibernate.session_factory.statement_inspector" value="io.restante.platform.database.entity.BulkMarks"/>
      <!-- One connection from a transaction's first statement to its last, instead of one from the pool for each. -->
      <property name="hibernate.connection.handling_mode" value="DELAYED_ACQUISITION_AND_RELEASE_BEFORE_TRANSACTION_COMPLETION"/>
      <!-- Few lengths of IN lists, so that prepared statements are found again. -->
      <property name="hibernate.query.in_clause_parameter_padding" value="true"/>
    </properties>
  </persistence-unit>
</persistence>
