<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.restante</groupId>
    <artifactId>restante</artifactId>
    <version>0.9.0</version>
  </parent>
  <artifactId>restante-bench</artifactId>
  <name>Restante: bench</name>
  <description>The benchmark of Restante, which compares it with a plain JDBC program and other systems.</description>

  <properties>
    <restante.distribution>${maven.multiModuleProjectDirectory}/tools/launcher/target/server</restante.distribution>
    <!-- ElasticMQ and Kafka depend on different versions of the same libraries. They run in processes of their own. -->
    <enforcer.skipRules>DependencyConvergence</enforcer.skipRules>
  </properties>

  <dependencies>
    <!-- It has the SQL for the table of decisions. -->
    <dependency>
      <groupId>io.restante</groupId>
      <artifactId>restante-db</artifactId>
      <scope>runtime</scope>
    </dependency>
    <dependency>
      <groupId>io.restante</groupId>
      <artifactId>restante-client</artifactId>
    </dependency>
    <!-- For the form wide. The peers share the class path, and keep their versions of the excluded libraries. -->
    <dependency>
      <groupId>io.restante</groupId>
      <artifactId>restante-spring</artifactId>
      <version>${project.version}</version>
      <exclusions>
        <exclusion>
          <groupId>org.springframework.boot</groupId>
          <artifactId>spring-boot-jackson</artifactId>
        </exclusion>
        <exclusion>
          <groupId>org.springframework.boot</groupId>
          <artifactId>spring-boot-starter-logging</artifactId>
        </exclusion>
        <exclusion>
          <groupId>org.yaml</groupId>
          <artifactId>snakeyaml</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <!-- The sessions client with a protocol, for the form wide. -->
    <dependency>
      <groupId>io.restante</groupId>
      <artifactId>restante-testkit</artifactId>
    </dependency>
    <dependency>
      <groupId>io.restante</groupId>
      <artifactId>restante-launcher</artifactId>
    </dependency>
    <dependency>
      <groupId>io.restante</groupId>
      <artifactId>restante-postgres</artifactId>
    </dependency>
    <dependency>
      <groupId>io.restante</groupId>
      <artifactId>restante-ear</artifactId>
      <type>ear</type>
      <scope>provided</scope>
      <exclusions>
        <exclusion>
          <groupId>*</groupId>
          <artifactId>*</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <!-- For the applications of the forms step and wide, which run on the servers. -->
    <dependency>
      <groupId>jakarta.platform</groupId>
      <artifactId>jakarta.jakartaee-api</artifactId>
    </dependency>
    <dependency>
      <groupId>org.postgresql</groupId>
      <artifactId>postgresql</artifactId>
    </dependency>
    <dependency>
      <groupId>org.mariadb.jdbc</groupId>
      <artifactId>mariadb-java-client</artifactId>
    </dependency>
    <dependency>
      <groupId>com.fasterxml.jackson.core</groupId>
      <artifactId>jackson-databind</artifactId>
    </dependency>
    <!-- Percentiles of latencies. -->
    <dependency>
      <groupId>org.hdrhistogram</groupId>
      <artifactId>HdrHistogram</artifactId>
    </dependency>
    <!-- The client for the Kafka broker of the comparison. -->
    <dependency>
      <groupId>org.apache.kafka</groupId>
      <artifactId>kafka-clients</artifactId>
    </dependency>
    <!-- The JMS client for the Artemis broker of the comparison, which is part of WildFly and has the same version. The
         jar contains all dependencies, so it shares no library with ElasticMQ. WildFly's own client
         (wildfly-client-all) also has naming and remote beans, and is twice as large. -->
    <dependency>
      <groupId>org.apache.activemq</groupId>
      <artifactId>artemis-jakarta-client-all</artifactId>
    </dependency>
    <!-- The AMQP 1.0 client for Restante and Artemis. -->
    <dependency>
      <groupId>org.apache.qpid</groupId>
      <artifactId>qpid-jms-client</artifactId>
      <version>${version.qpid.jms}</version>
    </dependency>
    <!-- The client for the RabbitMQ broker of the comparison. It uses plain sockets, and its version of Netty would
         mix with that of Qpid JMS. -->
    <dependency>
      <groupId>com.rabbitmq</groupId>
      <artifactId>amqp-client</artifactId>
      <exclusions>
        <exclusion>
          <groupId>io.netty</groupId>
          <artifactId>*</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
  </dependencies>

  <profiles>
    <!-- ./mvnw -Pbench runs the benchmark. Its forms are in README.md. -->
    <profile>
      <id>bench</id>
      <properties>
        <bench.form>full</bench.form>
        <!-- More options for the JVM of the server, such as a flight recording. -->
        <bench.jvm />
        <!-- The EAR of an earlier build, for the forms builds and metrics. -->
        <bench.earlier />
        <bench.earlier-url />
        <bench.earlier-jvm />
        <bench.earlier-modules />
        <!-- Other sizes than those of the form, for example for a short trial. -->
        <bench.rounds />
        <bench.round />
        <bench.warm-up />
        <bench.stored />
        <bench.queues />
        <bench.connections />
        <bench.groups />
        <bench.snapshot />
        <bench.devices />
        <bench.enrolled />
        <bench.forwards />
        <bench.settle />
        <bench.window />
        <bench.galera />
        <bench.sustain />
        <bench.scale />
        <bench.seed />
        <!-- The cases of the forms topics, topic-growth and commands that run. By default, all of them run. -->
        <bench.cases />
        <!-- The systems of the forms amqp and step that run. By default, all of them run. -->
        <bench.systems />
      </properties>
      <!-- Servers that run in their own processes. Only this profile downloads them. -->
      <dependencies>
        <!-- Builds restantectl for the form wide. Its jar stays off the class path. -->
        <dependency>
          <groupId>io.restante</groupId>
          <artifactId>restante-ctl</artifactId>
          <version>${project.version}</version>
          <type>pom</type>
          <scope>provided</scope>
          <exclusions>
            <exclusion>
              <groupId>*</groupId>
              <artifactId>*</artifactId>
            </exclusion>
          </exclusions>
        </dependency>
        <!-- Kafka is before ElasticMQ, so that both use its newer Scala library. -->
        <dependency>
          <groupId>org.apache.kafka</groupId>
          <artifactId>kafka_2.13</artifactId>
          <scope>runtime</scope>
        </dependency>
        <!-- The SQS-compatible server of the comparison, which stores its messages on disk. -->
        <dependency>
          <groupId>org.elasticmq</groupId>
          <artifactId>elasticmq-server_2.13</artifactId>
          <scope>runtime</scope>
        </dependency>
      </dependencies>
      <build>
        <plugins>
          <plugin>
            <groupId>org.codehaus.mojo</groupId>
            <artifactId>exec-maven-plugin</artifactId>
            <executions>
              <execution>
                <id>bench</id>
                <phase>integration-test</phase>
                <goals>
                  <goal>exec</goal>
                </goals>
                <configuration>
                  <executable>${java.home}/bin/java</executable>
                  <arguments>
                    <!-- Qpid JMS needs 3 GiB for the links of 10,000 queues. The form builds has them twice. -->
                    <argument>-Xmx6g</argument>
                    <!-- Loads block in the common pool, which on two cores would have one thread. -->
                    <argument>-Djava.util.concurrent.ForkJoinPool.common.parallelism=64</argument>
                    <argument>-Dlogback.configurationFile=logback-driver.xml</argument>
                    <argument>-Drestante.distribution=${restante.distribution}</argument>
                    <argument>-Drestante.ear=${maven.multiModuleProjectDirectory}/ear/target/restante.ear</argument>
                    <argument>-Dbench.form=${bench.form}</argument>
                    <argument>-Dbench.earlier=${bench.earlier}</argument>
                    <argument>-Dbench.earlier-url=${bench.earlier-url}</argument>
                    <argument>-Dbench.earlier-jvm=${bench.earlier-jvm}</argument>
                    <argument>-Dbench.earlier-modules=${bench.earlier-modules}</argument>
                    <argument>-Dbench.rounds=${bench.rounds}</argument>
                    <argument>-Dbench.round=${bench.round}</argument>
                    <argument>-Dbench.warm-up=${bench.warm-up}</argument>
                    <argument>-Dbench.stored=${bench.stored}</argument>
                    <argument>-Dbench.queues=${bench.queues}</argument>
                    <argument>-Dbench.connections=${bench.connections}</argument>
                    <argument>-Dbench.groups=${bench.groups}</argument>
                    <argument>-Dbench.snapshot=${bench.snapshot}</argument>
                    <argument>-Dbench.devices=${bench.devices}</argument>
                    <argument>-Dbench.enrolled=${bench.enrolled}</argument>
                    <argument>-Dbench.forwards=${bench.forwards}</argument>
                    <argument>-Dbench.settle=${bench.settle}</argument>
                    <argument>-Dbench.window=${bench.window}</argument>
                    <argument>-Dbench.galera=${bench.galera}</argument>
                    <argument>-Dbench.sustain=${bench.sustain}</argument>
                    <argument>-Dbench.scale=${bench.scale}</argument>
                    <argument>-Dbench.seed=${bench.seed}</argument>
                    <argument>-Dbench.checkout=${maven.multiModuleProjectDirectory}</argument>
                    <argument>-Dbench.cases=${bench.cases}</argument>
                    <argument>-Dbench.systems=${bench.systems}</argument>
                    <argument>-Dbench.jvm=${bench.jvm}</argument>
                    <argument>-Dbench.directory=${project.build.directory}</argument>
                    <argument>-classpath</argument>
                    <classpath/>
                    <argument>io.restante.bench.Bench</argument>
                  </arguments>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
