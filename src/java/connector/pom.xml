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
  <artifactId>selaras-connector</artifactId>
  <name>Selaras resource adapter</name>
  <description>Message-driven beans and transactions for the queues of Selaras, on a Jakarta EE server</description>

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
      <artifactId>selaras-client-classes</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <groupId>selaras</groupId>
      <artifactId>selaras-jms</artifactId>
      <version>${project.version}</version>
      <exclusions>
        <!-- the adapter has the classes of the client -->
        <exclusion>
          <groupId>*</groupId>
          <artifactId>*</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <groupId>jakarta.jms</groupId>
      <artifactId>jakarta.jms-api</artifactId>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>jakarta.resource</groupId>
      <artifactId>jakarta.resource-api</artifactId>
      <version>2.1.0</version>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>jakarta.enterprise</groupId>
      <artifactId>jakarta.enterprise.cdi-api</artifactId>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>jakarta.transaction</groupId>
      <artifactId>jakarta.transaction-api</artifactId>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>org.eclipse.microprofile.config</groupId>
      <artifactId>microprofile-config-api</artifactId>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>org.eclipse.microprofile.health</groupId>
      <artifactId>microprofile-health-api</artifactId>
      <scope>provided</scope>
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
          <artifactSet>
            <includes combine.children="append">
              <include>selaras:selaras-jms</include>
            </includes>
          </artifactSet>
          <filters combine.children="append">
            <!-- a server shows the adapter to all applications, which must not find a second client there -->
            <filter>
              <artifact>selaras:selaras-client-classes</artifact>
              <excludes>
                <exclude>selaras/client/cdi/**</exclude>
                <exclude>selaras/client/micrometer/**</exclude>
                <exclude>selaras/client/outbox/**</exclude>
                <exclude>selaras/client/shedlock/**</exclude>
              </excludes>
            </filter>
            <filter>
              <artifact>selaras:selaras-jms</artifact>
              <includes>
                <include>selaras/jms/*/**</include>
              </includes>
              <excludes>
                <exclude>selaras/jms/*.class</exclude>
                <exclude>selaras/jms/jndi/**</exclude>
              </excludes>
            </filter>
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
              <shadedPattern>selaras.connector.gson</shadedPattern>
            </relocation>
            <relocation>
              <pattern>selaras.client</pattern>
              <shadedPattern>selaras.connector.client</shadedPattern>
            </relocation>
            <relocation>
              <pattern>selaras.jms</pattern>
              <shadedPattern>selaras.connector.provider</shadedPattern>
            </relocation>
            <relocation>
              <pattern>selaras.selector</pattern>
              <shadedPattern>selaras.connector.selector</shadedPattern>
            </relocation>
            <relocation>
              <pattern>selaras.units</pattern>
              <shadedPattern>selaras.connector.units</shadedPattern>
            </relocation>
            <relocation>
              <pattern>selaras.link</pattern>
              <shadedPattern>selaras.connector.link</shadedPattern>
            </relocation>
            <relocation>
              <pattern>selaras.content</pattern>
              <shadedPattern>selaras.connector.content</shadedPattern>
            </relocation>
            <relocation>
              <pattern>selaras.credit</pattern>
              <shadedPattern>selaras.connector.credit</shadedPattern>
            </relocation>
          </relocations>
        </configuration>
      </plugin>
      <plugin>
        <artifactId>maven-antrun-plugin</artifactId>
        <executions>
          <execution>
            <id>rar</id>
            <phase>package</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <target>
                <zip destfile="${finished}/selaras.rar" basedir="${finished}" includes="selaras-connector.jar"
                     modificationtime="01/01/2026 12:00 AM">
                  <!-- for a server without JMS, which could not load the adapter; others use their own -->
                  <zipfileset file="${jakarta.jms:jakarta.jms-api:jar}" fullpath="jakarta.jms-api.jar"/>
                </zip>
                <!-- Each build writes the jar again. With the time of its newest part, the modules that use it are
                     compiled again only when one has changed. -->
                <touch>
                  <last>
                    <sort>
                      <date xmlns="antlib:org.apache.tools.ant.types.resources.comparators"/>
                      <union>
                        <fileset dir="${project.build.outputDirectory}"/>
                        <file file="${selaras:selaras-client-classes:jar}"/>
                        <file file="${selaras:selaras-jms:jar}"/>
                      </union>
                    </sort>
                  </last>
                  <mapper type="merge" to="${finished}/selaras-connector.jar"/>
                </touch>
                <attachartifact file="${finished}/selaras.rar" type="rar"/>
              </target>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <artifactId>maven-source-plugin</artifactId>
      </plugin>
      <plugin>
        <artifactId>maven-javadoc-plugin</artifactId>
        <configuration>
          <excludePackageNames>selaras.connector.config:selaras.connector.recovery:selaras.connector.payara:selaras.connector.jms:selaras.connector.health</excludePackageNames>
        </configuration>
      </plugin>
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>flatten-maven-plugin</artifactId>
        <configuration>
          <pomElements>
            <!-- they are in the jar, or in the server -->
            <dependencies>remove</dependencies>
          </pomElements>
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
        <dependency>
          <groupId>org.eclipse.microprofile</groupId>
          <artifactId>microprofile</artifactId>
          <type>pom</type>
          <scope>test</scope>
        </dependency>
        <dependency>
          <groupId>org.jboss.weld.se</groupId>
          <artifactId>weld-se-core</artifactId>
          <version>6.0.4.Final</version>
          <scope>test</scope>
        </dependency>
        <!-- Weld needs this version, and Maven would select an older one -->
        <dependency>
          <groupId>org.jboss.logging</groupId>
          <artifactId>jboss-logging</artifactId>
          <version>3.6.3.Final</version>
          <scope>test</scope>
        </dependency>
      </dependencies>
    </profile>
    <profile>
      <!-- -Dselaras.java21=PROGRAM runs one test again where a virtual thread keeps its carrier in a monitor -->
      <id>java-21</id>
      <activation>
        <property>
          <name>selaras.java21</name>
        </property>
      </activation>
      <build>
        <plugins>
          <plugin>
            <artifactId>maven-surefire-plugin</artifactId>
            <executions>
              <execution>
                <id>java-21</id>
                <goals>
                  <goal>test</goal>
                </goals>
                <configuration>
                  <jvm>${selaras.java21}</jvm>
                  <argLine>-XX:ActiveProcessorCount=2 @${root}/src/tests/testkit/jvm.options</argLine>
                  <test>EveryWaitEndsTest</test>
                  <reportNameSuffix>java-21</reportNameSuffix>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
