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
  <artifactId>selaras-client</artifactId>
  <name>Selaras client</name>
  <description>Locks, queues and the cache of Selaras for Java programs, in one jar without dependencies</description>

  <properties>
    <maven.install.skip>false</maven.install.skip>
    <maven.deploy.skip>false</maven.deploy.skip>
  </properties>

  <dependencies>
    <dependency>
      <groupId>selaras</groupId>
      <artifactId>selaras-client-classes</artifactId>
      <version>${project.version}</version>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <artifactId>maven-jar-plugin</artifactId>
        <configuration>
          <outputDirectory>${finished}</outputDirectory>
          <forceCreation>true</forceCreation>
        </configuration>
      </plugin>
      <plugin>
        <artifactId>maven-shade-plugin</artifactId>
        <configuration>
          <filters combine.children="append">
            <filter>
              <artifact>selaras:selaras-selector</artifact>
              <excludes>
                <exclude>selaras/access/**</exclude>
              </excludes>
            </filter>
          </filters>
          <relocations>
            <relocation>
              <pattern>com.google.gson</pattern>
              <shadedPattern>selaras.client.gson</shadedPattern>
            </relocation>
            <relocation>
              <pattern>selaras.selector</pattern>
              <shadedPattern>selaras.client.selector</shadedPattern>
            </relocation>
            <relocation>
              <pattern>selaras.units</pattern>
              <shadedPattern>selaras.client.units</shadedPattern>
            </relocation>
            <relocation>
              <pattern>selaras.link</pattern>
              <shadedPattern>selaras.client.link</shadedPattern>
            </relocation>
            <relocation>
              <pattern>selaras.content</pattern>
              <shadedPattern>selaras.client.content</shadedPattern>
            </relocation>
            <relocation>
              <pattern>selaras.credit</pattern>
              <shadedPattern>selaras.client.credit</shadedPattern>
            </relocation>
          </relocations>
        </configuration>
      </plugin>
      <!-- javac cannot compile the descriptor, since the classes get their final packages only in the jar -->
      <plugin>
        <groupId>org.moditect</groupId>
        <artifactId>moditect-maven-plugin</artifactId>
        <version>1.3.0.Final</version>
        <executions>
          <execution>
            <id>module</id>
            <phase>package</phase>
            <goals>
              <goal>add-module-info</goal>
            </goals>
            <configuration>
              <module>
                <moduleInfoFile>main/module/module-info.java</moduleInfoFile>
              </module>
              <buildDirectory>${finished}</buildDirectory>
              <overwriteExistingFiles>true</overwriteExistingFiles>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <artifactId>maven-antrun-plugin</artifactId>
        <executions>
          <execution>
            <id>file-attributes</id>
            <phase>package</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <target>
                <!-- ModiTect leaves a jar that only its owner can read -->
                <chmod file="${finished}/selaras-client.jar" perm="a+r"/>
                <!-- Each build writes the jar again. With the time of its classes, the modules that use it are compiled
                     again only when those have changed. -->
                <touch>
                  <file file="${selaras:selaras-client-classes:jar}"/>
                  <mapper type="merge" to="${finished}/selaras-client.jar"/>
                </touch>
              </target>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>build-helper-maven-plugin</artifactId>
        <executions>
          <execution>
            <id>attach</id>
            <phase>verify</phase>
            <goals>
              <goal>attach-artifact</goal>
            </goals>
            <configuration>
              <artifacts>
                <artifact>
                  <file>${finished}/selaras-client-sources.jar</file>
                  <classifier>sources</classifier>
                </artifact>
              </artifacts>
            </configuration>
          </execution>
          <execution>
            <id>attach-javadoc</id>
            <phase>verify</phase>
            <goals>
              <goal>attach-artifact</goal>
            </goals>
            <configuration>
              <skipAttach>${maven.javadoc.skip}</skipAttach>
              <artifacts>
                <artifact>
                  <file>${finished}/selaras-client-javadoc.jar</file>
                  <classifier>javadoc</classifier>
                </artifact>
              </artifacts>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>flatten-maven-plugin</artifactId>
        <configuration>
          <pomElements>
            <!-- they are in the jar -->
            <dependencies>remove</dependencies>
          </pomElements>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
