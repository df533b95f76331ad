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
  <artifactId>selaras-jms</artifactId>
  <name>Selaras for Jakarta Messaging</name>
  <description>A provider of Jakarta Messaging 3.1 on the queues and topics of Selaras</description>

  <properties>
    <maven.compiler.release>${embedded.release}</maven.compiler.release>
    <maven.install.skip>false</maven.install.skip>
    <maven.deploy.skip>false</maven.deploy.skip>
    <!-- these tests mostly wait, and other modules wait for them -->
    <unit.forks>2</unit.forks>
  </properties>

  <dependencies>
    <dependency>
      <groupId>selaras</groupId>
      <artifactId>selaras-client</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <groupId>jakarta.jms</groupId>
      <artifactId>jakarta.jms-api</artifactId>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <artifactId>maven-jar-plugin</artifactId>
        <configuration>
          <outputDirectory>${finished}</outputDirectory>
          <archive>
            <manifestEntries>
              <Automatic-Module-Name>selaras.jms</Automatic-Module-Name>
              <Class-Path>selaras-client.jar</Class-Path>
            </manifestEntries>
          </archive>
        </configuration>
      </plugin>
      <plugin>
        <artifactId>maven-source-plugin</artifactId>
      </plugin>
      <plugin>
        <artifactId>maven-javadoc-plugin</artifactId>
        <configuration>
          <!-- the API; programs use all other classes through the interfaces of jakarta.jms -->
          <sourceFileIncludes>
            <include>selaras/jms/*.java</include>
            <include>selaras/jms/destination/SelarasQueue.java</include>
            <include>selaras/jms/destination/SelarasTopic.java</include>
          </sourceFileIncludes>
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
