<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.restante</groupId>
    <artifactId>restante</artifactId>
    <version>0.1.0-SNAPSHOT</version>
  </parent>

  <artifactId>restante-jms-config</artifactId>
  <name>Restante: CLI scripts</name>
  <description>CLI scripts that configure WildFly for Restante.</description>

  <properties>
    <!-- The phase that packs the scripts for administrators. The profile "run" does not need them. -->
    <phase.scripts>package</phase.scripts>
    <restante.run.step>Packing the scripts for WildFly</restante.run.step>
  </properties>

  <dependencies>
    <!-- The zip has the driver, so it must be built first. -->
    <dependency>
      <groupId>io.restante</groupId>
      <artifactId>restante-driver</artifactId>
    </dependency>
  </dependencies>

  <build>
    <resources>
      <resource>
        <directory>src/main/cli</directory>
        <targetPath>cli</targetPath>
      </resource>
    </resources>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <id>copy-driver</id>
            <phase>${phase.scripts}</phase>
            <goals>
              <goal>copy</goal>
            </goals>
            <configuration>
              <artifactItems>
                <artifactItem>
                  <groupId>org.mariadb.jdbc</groupId>
                  <artifactId>mariadb-java-client</artifactId>
                  <version>${version.mariadb.jdbc}</version>
                  <outputDirectory>${project.build.directory}/cli</outputDirectory>
                  <destFileName>mariadb-java-client.jar</destFileName>
                </artifactItem>
                <artifactItem>
                  <groupId>io.restante</groupId>
                  <artifactId>restante-driver</artifactId>
                  <version>${project.version}</version>
                  <outputDirectory>${project.build.directory}/cli</outputDirectory>
                  <destFileName>restante-driver.jar</destFileName>
                  <overWrite>true</overWrite>
                </artifactItem>
                <artifactItem>
                  <groupId>io.undertow</groupId>
                  <artifactId>undertow-core</artifactId>
                  <version>${version.undertow.fixed}</version>
                  <outputDirectory>${project.build.directory}/cli</outputDirectory>
                  <destFileName>undertow-core.jar</destFileName>
                </artifactItem>
              </artifactItems>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <!-- Packs scripts, driver and README for administrators, as a directory and as a zip. -->
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-resources-plugin</artifactId>
        <executions>
          <execution>
            <id>copy-scripts</id>
            <phase>${phase.scripts}</phase>
            <goals>
              <goal>copy-resources</goal>
            </goals>
            <configuration>
              <outputDirectory>${project.build.directory}/cli</outputDirectory>
              <resources>
                <resource>
                  <directory>src/main/cli</directory>
                </resource>
                <resource>
                  <directory>${project.basedir}</directory>
                  <includes>
                    <include>README.md</include>
                  </includes>
                </resource>
              </resources>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-assembly-plugin</artifactId>
        <executions>
          <execution>
            <phase>${phase.scripts}</phase>
            <goals>
              <goal>single</goal>
            </goals>
            <configuration>
              <descriptors>
                <descriptor>src/main/assembly/cli.xml</descriptor>
              </descriptors>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <id>run</id>
      <properties>
        <phase.scripts>none</phase.scripts>
      </properties>
    </profile>
  </profiles>
</project>
