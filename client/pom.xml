<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.restante</groupId>
    <artifactId>restante</artifactId>
    <version>0.9.0</version>
  </parent>

  <artifactId>restante-client-parent</artifactId>
  <packaging>pom</packaging>
  <name>Restante: libraries for clients</name>
  <description>The libraries that applications use. With -Pchecks, each has jars of its sources and its Javadoc.</description>

  <properties>
    <version.spring.boot>4.2.1</version.spring.boot>
    <version.spring.boot3>3.5.16</version.spring.boot3>
  </properties>

  <modules>
    <module>core</module>
    <module>sessions</module>
    <module>testkit</module>
  </modules>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-source-plugin</artifactId>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-javadoc-plugin</artifactId>
      </plugin>
    </plugins>
  </build>
</project>
