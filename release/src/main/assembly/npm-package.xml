<?xml version="1.0" encoding="UTF-8"?>
<!-- The layout of "npm pack". Maven writes it, so that a release needs only a JDK. -->
<assembly xmlns="http://maven.apache.org/ASSEMBLY/2.2.0">
  <id>npm-package</id>
  <formats>
    <format>tgz</format>
  </formats>
  <baseDirectory>package</baseDirectory>
  <files>
    <file>
      <source>${restante.project}/client/js/package.json</source>
      <fileMode>0644</fileMode>
    </file>
    <file>
      <source>${restante.project}/client/js/README.md</source>
      <fileMode>0644</fileMode>
    </file>
    <file>
      <source>${restante.project}/client/js/restante-device.d.mts</source>
      <fileMode>0644</fileMode>
    </file>
    <file>
      <source>${restante.project}/example/messenger/public/restante-device.mjs</source>
      <fileMode>0644</fileMode>
    </file>
    <file>
      <source>${restante.project}/LICENSE</source>
      <fileMode>0644</fileMode>
    </file>
  </files>
</assembly>
