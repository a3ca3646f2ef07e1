<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.restante</groupId>
    <artifactId>restante</artifactId>
    <version>0.9.0</version>
  </parent>
  <artifactId>restante-ear</artifactId>
  <packaging>ear</packaging>
  <name>Restante: ear</name>
  <description>The EAR with its descriptors.</description>

  <dependencies>
    <dependency>
      <groupId>io.restante</groupId>
      <artifactId>restante-ejb</artifactId>
      <type>ejb</type>
    </dependency>
    <dependency>
      <groupId>io.restante</groupId>
      <artifactId>restante-web</artifactId>
      <type>war</type>
    </dependency>
    <dependency>
      <groupId>io.restante</groupId>
      <artifactId>restante-console</artifactId>
      <type>war</type>
    </dependency>
    <dependency>
      <groupId>io.restante</groupId>
      <artifactId>restante-build-info</artifactId>
    </dependency>
  </dependencies>

  <build>
    <finalName>restante</finalName>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-ear-plugin</artifactId>
        <configuration>
          <version>10</version>
          <applicationName>restante</applicationName>
          <initializeInOrder>true</initializeInOrder>
          <defaultLibBundleDir>lib</defaultLibBundleDir>
          <skinnyWars>true</skinnyWars>
          <modules>
            <ejbModule>
              <groupId>io.restante</groupId>
              <artifactId>restante-ejb</artifactId>
              <bundleFileName>restante-ejb.jar</bundleFileName>
            </ejbModule>
            <webModule>
              <groupId>io.restante</groupId>
              <artifactId>restante-web</artifactId>
              <bundleFileName>restante-web.war</bundleFileName>
              <contextRoot>/restante</contextRoot>
            </webModule>
            <!-- The longer context root has precedence, so JAX-RS does not get these paths. -->
            <webModule>
              <groupId>io.restante</groupId>
              <artifactId>restante-console</artifactId>
              <!-- This name is released: it is a part of paths in WildFly's CLI. -->
              <bundleFileName>restante-operator.war</bundleFileName>
              <contextRoot>/restante/operator</contextRoot>
            </webModule>
          </modules>
        </configuration>
      </plugin>
      <!-- With -Pchecks, lists the libraries of the EAR in target/bom.json. Maven skips this if it is offline. -->
      <plugin>
        <groupId>org.cyclonedx</groupId>
        <artifactId>cyclonedx-maven-plugin</artifactId>
        <configuration>
          <skip>${skip.checks}</skip>
          <projectType>application</projectType>
          <outputFormat>json</outputFormat>
          <includeBomSerialNumber>false</includeBomSerialNumber>
          <includeProvidedScope>false</includeProvidedScope>
        </configuration>
        <executions>
          <execution>
            <phase>${phase.checks}</phase>
            <goals>
              <goal>makeBom</goal>
            </goals>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
