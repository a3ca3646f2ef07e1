<arquillian xmlns="http://jboss.org/schema/arquillian">
  <container qualifier="restante" default="true">
    <configuration>
      <property name="managementPort">${restante.test.management.port}</property>
    </configuration>
  </container>
</arquillian>
