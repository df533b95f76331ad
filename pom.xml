<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <groupId>selaras</groupId>
  <artifactId>selaras-parent</artifactId>
  <version>${revision}</version>
  <packaging>pom</packaging>
  <name>Selaras</name>
  <description>Locks replicated by Raft, a queue on Redis and a coherent cache, behind one HTTP/JSON API</description>

  <properties>
    <revision>0.11.0</revision>
    <!-- where all modules put what is finished: the WAR, the jars and the release -->
    <finished>${maven.multiModuleProjectDirectory}/target</finished>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
    <project.build.outputTimestamp>2026-01-01T00:00:00Z</project.build.outputTimestamp>
    <!-- A module that is published sets these to false. Its POM then has no parent. -->
    <maven.install.skip>true</maven.install.skip>
    <maven.deploy.skip>true</maven.deploy.skip>
    <!-- Modules are built side by side, and some publish a file of another one. -->
    <installAtEnd>true</installAtEnd>
    <deployAtEnd>true</deployAtEnd>
  </properties>

  <build>
    <pluginManagement>
      <plugins>
        <plugin>
          <artifactId>maven-clean-plugin</artifactId>
          <version>3.5.0</version>
        </plugin>
        <plugin>
          <artifactId>maven-install-plugin</artifactId>
          <version>3.2.0</version>
        </plugin>
        <plugin>
          <artifactId>maven-deploy-plugin</artifactId>
          <version>3.2.0</version>
        </plugin>
        <plugin>
          <groupId>com.diffplug.spotless</groupId>
          <artifactId>spotless-maven-plugin</artifactId>
          <version>3.12.0</version>
        </plugin>
      </plugins>
    </pluginManagement>
    <plugins>
      <plugin>
        <artifactId>maven-enforcer-plugin</artifactId>
        <version>3.8.0</version>
        <inherited>false</inherited>
        <executions>
          <execution>
            <id>versions</id>
            <goals>
              <goal>enforce</goal>
            </goals>
            <configuration>
              <rules>
                <requireJavaVersion>
                  <version>25</version>
                  <message>Selaras needs JDK 25 or newer, for example Temurin. Set JAVA_HOME to it.</message>
                </requireJavaVersion>
                <requireMavenVersion>
                  <version>3.10</version>
                </requireMavenVersion>
              </rules>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <!-- src/pom.xml lists the modules, and says how they are built and tested -->
      <id>product</id>
      <activation>
        <activeByDefault>true</activeByDefault>
      </activation>
      <modules>
        <module>src</module>
      </modules>
    </profile>
    <profile>
      <!-- mvn -Pload verify: runs only the load plan, against a running cluster -->
      <id>load</id>
      <modules>
        <module>jmeter</module>
      </modules>
    </profile>
  </profiles>
</project>
