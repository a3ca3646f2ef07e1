<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.restante</groupId>
    <artifactId>restante</artifactId>
    <version>0.9.0</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>

  <artifactId>restante-postgres</artifactId>
  <name>Restante: PostgreSQL for tests</name>
  <description>Starts Debian's PostgreSQL for the tests and the benchmark. No release has this jar.</description>

  <dependencies>
    <dependency>
      <groupId>io.restante</groupId>
      <artifactId>restante-launcher</artifactId>
    </dependency>
  </dependencies>
</project>
