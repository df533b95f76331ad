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
  <artifactId>selaras-linters</artifactId>
  <packaging>pom</packaging>
  <name>Selaras linters</name>
  <description>Checks the shell scripts and the console, while the modules are built</description>

  <dependencies>
    <!-- only for the order: most modules wait until core is compiled, so that gets the processors first -->
    <dependency>
      <groupId>selaras</groupId>
      <artifactId>selaras-core</artifactId>
      <version>${project.version}</version>
    </dependency>
  </dependencies>

  <profiles>
    <profile>
      <id>linters</id>
      <build>
        <plugins>
          <!-- contains ShellCheck, so that it need not be installed -->
          <plugin>
            <groupId>dev.dimlight</groupId>
            <artifactId>shellcheck-maven-plugin</artifactId>
            <version>0.5.1</version>
            <executions>
              <execution>
                <id>check</id>
                <phase>verify</phase>
                <goals>
                  <goal>check</goal>
                </goals>
                <configuration>
                  <skip>${skipLinters}</skip>
                  <binaryResolutionMethod>embedded</binaryResolutionMethod>
                  <failBuildIfWarnings>true</failBuildIfWarnings>
                  <args>
                    <!-- also checks the files that a script includes -->
                    <arg>--external-sources</arg>
                    <arg>--check-sourced</arg>
                  </args>
                  <sourceDirs>
                    <sourceDir>
                      <directory>${root}</directory>
                      <includes>
                        <include>.ci/benchmarks</include>
                        <include>.ci/clients</include>
                        <include>.ci/repeat</include>
                        <include>.ci/rotation</include>
                        <include>.ci/run</include>
                        <include>jmeter/**/*.sh</include>
                        <include>docker/*.sh</include>
                        <include>payara/*.sh</include>
                        <include>payara/release/*.sh</include>
                        <include>src/java/cli/main/**/*.sh</include>
                        <include>src/examples/jakarta-ee/*.sh</include>
                        <include>src/server/war/eslint/*.sh</include>
                        <include>src/tests/testkit/*.sh</include>
                      </includes>
                    </sourceDir>
                  </sourceDirs>
                </configuration>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <groupId>org.codehaus.mojo</groupId>
            <artifactId>exec-maven-plugin</artifactId>
            <executions>
              <execution>
                <id>eslint</id>
                <phase>verify</phase>
                <goals>
                  <goal>exec</goal>
                </goals>
                <configuration>
                  <skip>${skipLinters}</skip>
                  <executable>bash</executable>
                  <arguments>
                    <argument>src/server/war/eslint/check.sh</argument>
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
