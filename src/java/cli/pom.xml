<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>selaras</groupId>
    <artifactId>selaras-modules</artifactId>
    <version>${revision}</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>selaras-cli</artifactId>
  <name>Selaras command line</name>
  <description>The command selaras, for people and scripts</description>

  <properties>
    <!-- these tests mostly wait, and other modules wait for them -->
    <unit.forks>2</unit.forks>
  </properties>

  <dependencies>
    <dependency>
      <groupId>selaras</groupId>
      <artifactId>selaras-client-classes</artifactId>
      <version>${project.version}</version>
    </dependency>
    <!-- for the bridge, which stores messages as the provider does; it runs on the classes above -->
    <dependency>
      <groupId>selaras</groupId>
      <artifactId>selaras-jms</artifactId>
      <version>${project.version}</version>
      <exclusions>
        <exclusion>
          <groupId>selaras</groupId>
          <artifactId>selaras-client</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <groupId>info.picocli</groupId>
      <artifactId>picocli</artifactId>
      <version>4.7.7</version>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <!-- target/selaras-cli.jar. The module's own jar stays as it is, for the tests of other modules. -->
      <plugin>
        <artifactId>maven-shade-plugin</artifactId>
        <configuration>
          <outputFile>${finished}/selaras-cli.jar</outputFile>
          <artifactSet>
            <includes combine.children="append">
              <include>info.picocli:picocli</include>
              <include>selaras:selaras-jms</include>
              <include>jakarta.jms:jakarta.jms-api</include>
            </includes>
          </artifactSet>
          <filters combine.children="append">
            <filter>
              <artifact>info.picocli:picocli</artifact>
              <includes>
                <include>picocli/**</include>
              </includes>
            </filter>
            <filter>
              <artifact>selaras:selaras-jms</artifact>
              <includes>
                <include>selaras/**</include>
              </includes>
            </filter>
            <filter>
              <artifact>jakarta.jms:jakarta.jms-api</artifact>
              <includes>
                <include>jakarta/**</include>
                <include>META-INF/LICENSE.md</include>
                <include>META-INF/NOTICE.md</include>
              </includes>
            </filter>
          </filters>
          <transformers>
            <transformer implementation="org.apache.maven.plugins.shade.resource.ManifestResourceTransformer">
              <mainClass>selaras.cli.SelarasCommand</mainClass>
            </transformer>
            <transformer implementation="org.apache.maven.plugins.shade.resource.IncludeResourceTransformer">
              <resource>META-INF/services/java.lang.System$LoggerFinder</resource>
              <file>${project.basedir}/main/shaded/logger-finder</file>
            </transformer>
          </transformers>
        </configuration>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <id>tests</id>
      <activation>
        <property>
          <name>!quick</name>
        </property>
      </activation>
      <dependencies>
        <dependency>
          <groupId>selaras</groupId>
          <artifactId>selaras-testkit</artifactId>
          <version>${project.version}</version>
          <scope>test</scope>
        </dependency>
      </dependencies>
    </profile>
  </profiles>
</project>
