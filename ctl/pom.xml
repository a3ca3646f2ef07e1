<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.restante</groupId>
    <artifactId>restante</artifactId>
    <version>0.9.0</version>
  </parent>

  <artifactId>restante-ctl</artifactId>
  <name>Restante: command line</name>
  <description>restantectl: one executable jar for operators and scripts.</description>

  <properties>
    <version.picocli>4.7.7</version.picocli>
    <version.asm>9.11.1</version.asm>
    <version.snakeyaml-engine>3.2</version.snakeyaml-engine>
    <restante.unit.test.jvms>2</restante.unit.test.jvms>
  </properties>

  <dependencies>
    <!-- It has the migrations, and the SQL for the table of decisions. -->
    <dependency>
      <groupId>io.restante</groupId>
      <artifactId>restante-db</artifactId>
      <scope>runtime</scope>
    </dependency>
    <dependency>
      <groupId>io.restante</groupId>
      <artifactId>restante-client</artifactId>
      <exclusions>
        <exclusion>
          <groupId>jakarta.ejb</groupId>
          <artifactId>jakarta.ejb-api</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <groupId>org.ow2.asm</groupId>
      <artifactId>asm</artifactId>
      <version>${version.asm}</version>
    </dependency>
    <dependency>
      <groupId>info.picocli</groupId>
      <artifactId>picocli</artifactId>
      <version>${version.picocli}</version>
    </dependency>
    <dependency>
      <groupId>org.snakeyaml</groupId>
      <artifactId>snakeyaml-engine</artifactId>
      <version>${version.snakeyaml-engine}</version>
    </dependency>
    <dependency>
      <groupId>com.fasterxml.jackson.core</groupId>
      <artifactId>jackson-core</artifactId>
    </dependency>
    <!-- Preflight reads an environment file with the parser of bin/restante. -->
    <dependency>
      <groupId>io.restante</groupId>
      <artifactId>restante-launcher</artifactId>
      <exclusions>
        <exclusion>
          <groupId>*</groupId>
          <artifactId>*</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <!-- Optional, so that a new commit does not compile the modules again that depend on this one. -->
    <dependency>
      <groupId>io.restante</groupId>
      <artifactId>restante-build-info</artifactId>
      <optional>true</optional>
    </dependency>
    <!-- Only preflight connects to the database. -->
    <dependency>
      <groupId>org.mariadb.jdbc</groupId>
      <artifactId>mariadb-java-client</artifactId>
    </dependency>
    <dependency>
      <groupId>org.junit.jupiter</groupId>
      <artifactId>junit-jupiter</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.assertj</groupId>
      <artifactId>assertj-core</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-jar-plugin</artifactId>
        <configuration>
          <archive>
            <manifest>
              <addDefaultImplementationEntries>true</addDefaultImplementationEntries>
            </manifest>
          </archive>
        </configuration>
      </plugin>
      <!-- Writes target/restantectl.jar. The artifact of the module stays without libraries, for the tests. -->
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-shade-plugin</artifactId>
        <version>3.6.2</version>
        <configuration>
          <outputFile>${project.build.directory}/restantectl.jar</outputFile>
          <createDependencyReducedPom>false</createDependencyReducedPom>
          <transformers>
            <transformer implementation="org.apache.maven.plugins.shade.resource.ManifestResourceTransformer">
              <mainClass>io.restante.ctl.Restantectl</mainClass>
              <manifestEntries>
                <Multi-Release>true</Multi-Release>
              </manifestEntries>
            </transformer>
            <transformer implementation="org.apache.maven.plugins.shade.resource.ServicesResourceTransformer"/>
          </transformers>
          <filters>
            <filter>
              <artifact>*:*</artifact>
              <excludes>
                <exclude>META-INF/MANIFEST.MF</exclude>
                <exclude>module-info.class</exclude>
                <exclude>META-INF/versions/*/module-info.class</exclude>
              </excludes>
            </filter>
            <filter>
              <artifact>io.restante:restante-launcher</artifact>
              <includes>
                <include>io/restante/server/EnvironmentFile*</include>
                <include>io/restante/server/NodeVariables*</include>
              </includes>
            </filter>
            <!-- The client has the same notices for its own copy of Jackson. -->
            <filter>
              <artifact>com.fasterxml.jackson.core:jackson-core</artifact>
              <excludes>
                <exclude>META-INF/*LICENSE</exclude>
                <exclude>META-INF/*NOTICE</exclude>
                <exclude>META-INF/maven/**</exclude>
              </excludes>
            </filter>
          </filters>
        </configuration>
        <executions>
          <execution>
            <goals>
              <goal>shade</goal>
            </goals>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
