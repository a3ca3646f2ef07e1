<?xml version="1.0" encoding="UTF-8"?>
<persistence xmlns="https://jakarta.ee/xml/ns/persistence" version="3.0">
  <persistence-unit name="dispatch">
    <jta-data-source>java:jboss/datasources/DispatchDS</jta-data-source>
    <properties>
      <property name="jakarta.persistence.schema-generation.database.action" value="create"/>
      <property name="jakarta.persistence.schema-generation.create-source" value="script"/>
      <property name="jakarta.persistence.schema-generation.create-script-source" value="META-INF/schema.sql"/>
      <property name="hibernate.hbm2ddl.import_files_sql_extractor" value="multi-line"/>
    </properties>
  </persistence-unit>
</persistence>
