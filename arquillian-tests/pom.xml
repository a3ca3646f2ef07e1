<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.restante</groupId>
    <artifactId>restante</artifactId>
    <version>0.1.0-SNAPSHOT</version>
  </parent>

  <artifactId>restante-arquillian-tests</artifactId>
  <name>Restante: tests on a server</name>
  <description>Deploys the EAR on a real WildFly with a real MariaDB, and tests it as a client.</description>

  <properties>
    <restante.distribution>${maven.multiModuleProjectDirectory}/jms-config/target/server</restante.distribution>
    <restante.ear>${project.build.directory}/restante.ear</restante.ear>
    <restante.test.soak>false</restante.test.soak>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.restante</groupId>
      <artifactId>restante-ear</artifactId>
      <type>ear</type>
      <scope>test</scope>
      <exclusions>
        <exclusion>
          <groupId>*</groupId>
          <artifactId>*</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <groupId>io.restante</groupId>
      <artifactId>restante-jms-config</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.restante</groupId>
      <artifactId>restante-api</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.restante</groupId>
      <artifactId>restante-client</artifactId>
      <scope>test</scope>
    </dependency>
    <!-- Test applications pack this library with themselves, as real ones do. -->
    <dependency>
      <groupId>io.restante</groupId>
      <artifactId>restante-inbox-guard</artifactId>
      <scope>test</scope>
    </dependency>
    <!-- Interfaces for tests that run inside the server, where the classes come from the EAR. -->
    <dependency>
      <groupId>io.restante</groupId>
      <artifactId>restante-ejb</artifactId>
      <type>ejb</type>
      <scope>test</scope>
      <exclusions>
        <exclusion>
          <groupId>*</groupId>
          <artifactId>*</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <!-- Migrations, for tests that interrupt them without a server. -->
    <dependency>
      <groupId>io.restante</groupId>
      <artifactId>restante-db</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.flywaydb</groupId>
      <artifactId>flyway-core</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.flywaydb</groupId>
      <artifactId>flyway-mysql</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.mariadb.jdbc</groupId>
      <artifactId>mariadb-java-client</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>jakarta.platform</groupId>
      <artifactId>jakarta.jakartaee-api</artifactId>
    </dependency>

    <dependency>
      <groupId>org.junit.jupiter</groupId>
      <artifactId>junit-jupiter</artifactId>
      <scope>test</scope>
    </dependency>
    <!-- Tells whether a test has failed. Then its servers keep their data. -->
    <dependency>
      <groupId>org.junit.platform</groupId>
      <artifactId>junit-platform-launcher</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.jboss.arquillian.junit5</groupId>
      <artifactId>arquillian-junit5-container</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.wildfly.arquillian</groupId>
      <artifactId>wildfly-arquillian-container-managed</artifactId>
      <scope>test</scope>
    </dependency>
    <!-- OpenApiIT loads the classes of the EAR. Some of them extend types of RESTEasy and MicroProfile. -->
    <dependency>
      <groupId>org.jboss.resteasy</groupId>
      <artifactId>resteasy-core-spi</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.eclipse.microprofile.openapi</groupId>
      <artifactId>microprofile-openapi-api</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.jboss.byteman</groupId>
      <artifactId>byteman</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.jboss.byteman</groupId>
      <artifactId>byteman-submit</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.assertj</groupId>
      <artifactId>assertj-core</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.awaitility</groupId>
      <artifactId>awaitility</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>com.fasterxml.jackson.core</groupId>
      <artifactId>jackson-databind</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>com.fasterxml.jackson.datatype</groupId>
      <artifactId>jackson-datatype-jsr310</artifactId>
      <scope>test</scope>
    </dependency>
    <!-- The official SDK writes and reads the events of CloudEventsSdkIT. -->
    <dependency>
      <groupId>io.cloudevents</groupId>
      <artifactId>cloudevents-http-basic</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.cloudevents</groupId>
      <artifactId>cloudevents-json-jackson</artifactId>
      <scope>test</scope>
    </dependency>
    <!-- OpenApiIT loads the classes of the web module. Some of them extend types of Undertow. -->
    <dependency>
      <groupId>io.undertow</groupId>
      <artifactId>undertow-servlet</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <id>copy-ear</id>
            <phase>pre-integration-test</phase>
            <goals>
              <goal>copy</goal>
            </goals>
            <configuration>
              <artifactItems>
                <artifactItem>
                  <groupId>io.restante</groupId>
                  <artifactId>restante-ear</artifactId>
                  <type>ear</type>
                  <outputDirectory>${project.build.directory}</outputDirectory>
                  <destFileName>restante.ear</destFileName>
                </artifactItem>
              </artifactItems>
              <overWriteSnapshots>true</overWriteSnapshots>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-failsafe-plugin</artifactId>
        <configuration>
          <!-- All tests run in one JVM. Tests on different servers run in parallel: see junit-platform.properties. -->
          <runOrder>alphabetical</runOrder>
          <excludedGroups>system</excludedGroups>
          <!-- The tests are too short for the optimizing compiler, which would make them slower. -->
          <argLine>-XX:TieredStopAtLevel=1 -XX:+UseSerialGC</argLine>
          <systemPropertyVariables>
            <restante.distribution>${restante.distribution}</restante.distribution>
            <restante.ear>${restante.ear}</restante.ear>
            <!-- The server closes connections after 60 idle seconds. Clients close them earlier, so that no request
                 meets a closed one. -->
            <jdk.httpclient.keepalive.timeout>20</jdk.httpclient.keepalive.timeout>
            <restante.test.dir>${project.build.directory}/servers</restante.test.dir>
            <restante.test.soak>${restante.test.soak}</restante.test.soak>
            <restante.statements>${maven.multiModuleProjectDirectory}/docs/statements.md</restante.statements>
            <restante.schema>${maven.multiModuleProjectDirectory}/db/schema.sql</restante.schema>
          </systemPropertyVariables>
        </configuration>
        <executions>
          <execution>
            <goals>
              <goal>integration-test</goal>
              <goal>verify</goal>
            </goals>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>com.diffplug.spotless</groupId>
        <artifactId>spotless-maven-plugin</artifactId>
        <configuration>
          <java>
            <includes>
              <include>src/*/java/**/*.java</include>
            </includes>
          </java>
        </configuration>
      </plugin>
      <!-- Runs after the tests, even if some have failed, and before Failsafe fails the build. -->
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>exec-maven-plugin</artifactId>
        <executions>
          <execution>
            <id>report-tests</id>
            <phase>post-integration-test</phase>
            <goals>
              <goal>exec</goal>
            </goals>
            <configuration>
              <executable>${java.home}/bin/java</executable>
              <arguments>
                <argument>${maven.multiModuleProjectDirectory}/.ci/TestReport.java</argument>
                <argument>${maven.multiModuleProjectDirectory}</argument>
                <argument>${maven.build.timestamp}</argument>
              </arguments>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <!-- ./mvnw -Psystem verify runs only the tests with the tag "system". Some of them need the Debian packages
         in .ci/packages. -->
    <profile>
      <id>system</id>
      <dependencies>
        <!-- Controls a browser for the tests of the console. It is only in this profile, because it has 200 MB. -->
        <dependency>
          <groupId>com.microsoft.playwright</groupId>
          <artifactId>playwright</artifactId>
          <version>1.55.0</version>
          <scope>test</scope>
        </dependency>
        <!-- Playwright opens a zip file, so Java loads all file systems on the class path. One of them comes with
             WildFly's client, and logs with SLF4J. -->
        <dependency>
          <groupId>org.slf4j</groupId>
          <artifactId>slf4j-api</artifactId>
          <scope>test</scope>
        </dependency>
      </dependencies>
      <build>
        <plugins>
          <plugin>
            <groupId>org.codehaus.mojo</groupId>
            <artifactId>build-helper-maven-plugin</artifactId>
            <version>3.6.1</version>
            <executions>
              <execution>
                <goals>
                  <goal>add-test-source</goal>
                </goals>
                <configuration>
                  <sources>
                    <source>src/system/java</source>
                  </sources>
                </configuration>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-failsafe-plugin</artifactId>
            <configuration>
              <!-- In the parent pom, this profile skips all tests. -->
              <skipTests>false</skipTests>
              <groups>system</groups>
              <excludedGroups combine.self="override"/>
            </configuration>
          </plugin>
        </plugins>
      </build>
    </profile>
    <!-- ./mvnw -Psoak verify runs the same tests with many more kills, a longer outage and a larger upgrade. It takes
         about an hour. -->
    <profile>
      <id>soak</id>
      <properties>
        <restante.test.soak>true</restante.test.soak>
      </properties>
    </profile>
  </profiles>
</project>
