<jboss-deployment-structure xmlns="urn:jboss:deployment-structure:1.3">
  <deployment>
    <dependencies>
      <module name="deployment.restante.ear"/>
      <module name="deployment.restante.ear.restante-ejb.jar"/>
    </dependencies>
  </deployment>
</jboss-deployment-structure>
