<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>selaras</groupId>
    <artifactId>selaras-parent</artifactId>
    <version>${revision}</version>
  </parent>
  <artifactId>selaras-load</artifactId>
  <packaging>pom</packaging>
  <name>Selaras load plan</name>
  <description>Runs mixed-workload.jmx against a running cluster</description>

  <properties>
    <groovy.version>5.1.3</groovy.version>
    <!-- the variables of the plan, explained there -->
    <hosts>127.0.0.1:8001</hosts>
    <users>50</users>
    <rampup>5</rampup>
    <duration>30</duration>
    <warmup>0</warmup>
    <think_ms>750</think_ms>
    <shares>get:33.5,put:3.5,lock:19.4,produce:18.9,consume:5.3</shares>
  </properties>

  <build>
    <directory>${finished}</directory>
    <plugins>
      <plugin>
        <artifactId>maven-clean-plugin</artifactId>
        <executions>
          <execution>
            <!-- the results of the last run, and the copy of JMeter that each run unpacks -->
            <id>last-load</id>
            <phase>initialize</phase>
            <goals>
              <goal>clean</goal>
            </goals>
            <configuration>
              <excludeDefaultDirectories>true</excludeDefaultDirectories>
              <filesets>
                <fileset>
                  <directory>${project.build.directory}</directory>
                  <includes>
                    <include>jmeter/**</include>
                    <include>*-*-*-*-*/**</include>
                  </includes>
                </fileset>
              </filesets>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>com.lazerycode.jmeter</groupId>
        <artifactId>jmeter-maven-plugin</artifactId>
        <version>3.8.0</version>
        <executions>
          <execution>
            <!-- the other goals need this id -->
            <id>configuration</id>
            <goals>
              <goal>configure</goal>
            </goals>
          </execution>
          <execution>
            <id>load</id>
            <goals>
              <goal>jmeter</goal>
              <goal>results</goal>
            </goals>
          </execution>
        </executions>
        <configuration>
          <!-- otherwise the plugin would read the property for the JUnit tests -->
          <skipTests>false</skipTests>
          <jmeterVersion>5.6.3</jmeterVersion>
          <!-- the Groovy of JMeter 5.6.3 does not run on JDK 25 -->
          <excludedArtifacts>
            <exclusion>org.codehaus.groovy:*</exclusion>
          </excludedArtifacts>
          <testPlanLibraries>
            <artifact>org.apache.groovy:groovy-jsr223:${groovy.version}</artifact>
            <artifact>org.apache.groovy:groovy-json:${groovy.version}</artifact>
          </testPlanLibraries>
          <testFilesDirectory>${project.basedir}</testFilesDirectory>
          <testResultsTimestamp>false</testResultsTimestamp>
          <generateReports>true</generateReports>
          <customPropertiesFiles>
            <file>${project.basedir}/user.properties</file>
          </customPropertiesFiles>
          <propertiesUser>
            <hosts>${hosts}</hosts>
            <users>${users}</users>
            <rampup>${rampup}</rampup>
            <duration>${duration}</duration>
            <warmup>${warmup}</warmup>
            <think_ms>${think_ms}</think_ms>
            <shares>${shares}</shares>
          </propertiesUser>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
