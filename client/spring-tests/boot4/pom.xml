<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.restante</groupId>
    <artifactId>restante-spring-tests</artifactId>
    <version>0.9.0</version>
  </parent>

  <artifactId>restante-spring-tests-boot4</artifactId>
  <name>Restante: tests with Spring Boot 4</name>
  <description>Runs the tests of the parent on Spring Boot 4.</description>

  <!-- The versions of Spring Boot replace those of the root pom. -->
  <properties>
    <version.micrometer>1.18.1</version.micrometer>
    <version.junit>6.1.3</version.junit>
    <version.jackson>2.21.8</version.jackson>
  </properties>

  <dependencies>
    <dependency>
      <groupId>org.springframework.boot</groupId>
      <artifactId>spring-boot-micrometer-tracing-brave</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-failsafe-plugin</artifactId>
      </plugin>
    </plugins>
  </build>
</project>
