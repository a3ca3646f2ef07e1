<?xml version="1.0" encoding="UTF-8"?>
<!-- The layout of "npm pack". Maven writes it, so that a release needs only a JDK. -->
<assembly xmlns="http://maven.apache.org/ASSEMBLY/2.2.0">
  <id>npm-package</id>
  <formats>
    <format>tgz</format>
  </formats>
  <baseDirectory>package</baseDirectory>
  <fileSets>
    <fileSet>
      <directory>${restante.project}/client/js</directory>
      <outputDirectory></outputDirectory>
      <includes>
        <include>*.mjs</include>
        <include>types/*.d.mts</include>
      </includes>
      <fileMode>0644</fileMode>
      <directoryMode>0755</directoryMode>
    </fileSet>
  </fileSets>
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
      <source>${restante.project}/LICENSE</source>
      <fileMode>0644</fileMode>
    </file>
  </files>
</assembly>
