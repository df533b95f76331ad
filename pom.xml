<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <groupId>selaras</groupId>
  <artifactId>selaras</artifactId>
  <version>0.1.0-SNAPSHOT</version>
  <packaging>war</packaging>
  <name>Selaras</name>
  <description>Locks replicated by Raft, a queue on Redis and a coherent cache, behind one HTTP/JSON API</description>

  <properties>
    <maven.compiler.release>21</maven.compiler.release>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
    <!-- without compiled tests no test helper can run; Failsafe does not read this property by itself -->
    <maven.test.skip>false</maven.test.skip>
    <skipTests>${maven.test.skip}</skipTests>
    <skipITs>${skipTests}</skipITs>
    <!-- the plugin has no property for this -->
    <shade.skip>false</shade.skip>
    <!-- leaves out target/selaras-VERSION.tar.gz, which takes some seconds -->
    <release.skip>${maven.test.skip}</release.skip>
    <!-- the logging of the tests: one line for each failure; their temporary files stay in target/ -->
    <argLine>
      -Djava.util.logging.config.file=${project.basedir}/src/test/resources/logging.properties
      -Djava.io.tmpdir=${project.build.directory}
    </argLine>
    <project.build.outputTimestamp>2026-01-01T00:00:00Z</project.build.outputTimestamp>

    <!-- versions that stand in several places; all others stand where they are used -->
    <payara.version>7.2026.11</payara.version>
    <wildfly.version>39.0.1.Final</wildfly.version>
    <openliberty.version>25.0.0.12</openliberty.version>
    <jersey.version>4.0.2</jersey.version>
    <ratis.version>3.3.0</ratis.version>
    <slf4j.version>2.0.20</slf4j.version>
    <prometheus.version>1.10.0</prometheus.version>
    <spring-boot.version>4.2.0</spring-boot.version>
    <junit.version>6.1.3</junit.version>
    <embedded-redis.version>0.9.1</embedded-redis.version>
    <spring.cloud.aws.version>4.1.0</spring.cloud.aws.version>
    <jmh.version>1.37</jmh.version>
    <surefire.version>3.6.1</surefire.version>
    <groovy.version>5.1.3</groovy.version>
    <!-- 1.28 is the last that runs on JDK 17; see the profile newer-jdk -->
    <google-java-format.version>1.28.0</google-java-format.version>
    <!-- of the toolchain, if Maven runs on an older JDK; see the profile newer-jdk -->
    <java.program>java</java.program>
    <!-- skips the other linters too -->
    <spotless.check.skip>false</spotless.check.skip>
  </properties>

  <dependencies>
    <dependency>
      <groupId>jakarta.platform</groupId>
      <artifactId>jakarta.jakartaee-api</artifactId>
      <version>11.0.0</version>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>org.eclipse.microprofile</groupId>
      <artifactId>microprofile</artifactId>
      <version>7.1</version>
      <type>pom</type>
      <scope>provided</scope>
    </dependency>
    <!-- Payara contains its own build of this -->
    <dependency>
      <groupId>org.glassfish.grizzly</groupId>
      <artifactId>grizzly-http-server</artifactId>
      <version>5.0.2</version>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>org.glassfish.jersey.core</groupId>
      <artifactId>jersey-server</artifactId>
      <version>${jersey.version}</version>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>org.glassfish.jersey.containers</groupId>
      <artifactId>jersey-container-servlet</artifactId>
      <version>${jersey.version}</version>
      <scope>provided</scope>
    </dependency>
    <!-- the version that Payara contains -->
    <dependency>
      <groupId>com.nimbusds</groupId>
      <artifactId>nimbus-jose-jwt</artifactId>
      <version>10.10</version>
      <scope>provided</scope>
    </dependency>

    <!-- applications that use the client with ShedLock have this library -->
    <dependency>
      <groupId>net.javacrumbs.shedlock</groupId>
      <artifactId>shedlock-core</artifactId>
      <version>7.10.1</version>
      <scope>provided</scope>
    </dependency>

    <!-- applications that use the Spring Boot starter have these -->
    <dependency>
      <groupId>org.springframework.boot</groupId>
      <artifactId>spring-boot-autoconfigure</artifactId>
      <version>${spring-boot.version}</version>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>org.springframework.boot</groupId>
      <artifactId>spring-boot-health</artifactId>
      <version>${spring-boot.version}</version>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>org.springframework.boot</groupId>
      <artifactId>spring-boot-jackson</artifactId>
      <version>${spring-boot.version}</version>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>tools.jackson.core</groupId>
      <artifactId>jackson-databind</artifactId>
      <version>3.3.1</version>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>org.springframework.integration</groupId>
      <artifactId>spring-integration-core</artifactId>
      <version>7.2.0</version>
      <scope>provided</scope>
    </dependency>

    <!-- in the WAR -->
    <dependency>
      <groupId>org.apache.ratis</groupId>
      <artifactId>ratis-server</artifactId>
      <version>${ratis.version}</version>
    </dependency>
    <dependency>
      <groupId>org.apache.ratis</groupId>
      <artifactId>ratis-grpc</artifactId>
      <version>${ratis.version}</version>
    </dependency>
    <dependency>
      <groupId>org.apache.ratis</groupId>
      <artifactId>ratis-metrics-default</artifactId>
      <version>${ratis.version}</version>
    </dependency>
    <dependency>
      <groupId>redis.clients</groupId>
      <artifactId>jedis</artifactId>
      <version>8.0.2</version>
    </dependency>
    <dependency>
      <groupId>com.google.code.gson</groupId>
      <artifactId>gson</artifactId>
      <version>2.14.0</version>
    </dependency>
    <dependency>
      <groupId>io.prometheus</groupId>
      <artifactId>prometheus-metrics-core</artifactId>
      <version>${prometheus.version}</version>
    </dependency>
    <dependency>
      <groupId>io.prometheus</groupId>
      <artifactId>prometheus-metrics-instrumentation-jvm</artifactId>
      <version>${prometheus.version}</version>
    </dependency>
    <dependency>
      <groupId>io.prometheus</groupId>
      <artifactId>prometheus-metrics-exposition-textformats</artifactId>
      <version>${prometheus.version}</version>
    </dependency>
    <dependency>
      <groupId>org.slf4j</groupId>
      <artifactId>slf4j-api</artifactId>
      <version>${slf4j.version}</version>
      <scope>runtime</scope>
    </dependency>
    <dependency>
      <groupId>org.slf4j</groupId>
      <artifactId>slf4j-jdk14</artifactId>
      <version>${slf4j.version}</version>
      <scope>runtime</scope>
    </dependency>

    <dependency>
      <groupId>org.junit.jupiter</groupId>
      <artifactId>junit-jupiter</artifactId>
      <version>${junit.version}</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.junit.platform</groupId>
      <artifactId>junit-platform-launcher</artifactId>
      <version>${junit.version}</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.assertj</groupId>
      <artifactId>assertj-core</artifactId>
      <version>3.27.7</version>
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
      <version>3.6.1.Final</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>com.tngtech.archunit</groupId>
      <artifactId>archunit</artifactId>
      <version>1.5.0</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.springframework.boot</groupId>
      <artifactId>spring-boot-test</artifactId>
      <version>${spring-boot.version}</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.glassfish.grizzly</groupId>
      <artifactId>grizzly-http2</artifactId>
      <version>4.1.0-M1</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.glassfish.grizzly</groupId>
      <artifactId>grizzly-npn-api</artifactId>
      <version>2.0.0</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.eclipse.parsson</groupId>
      <artifactId>parsson</artifactId>
      <version>1.1.7</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.yaml</groupId>
      <artifactId>snakeyaml</artifactId>
      <version>2.7</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.seleniumhq.selenium</groupId>
      <artifactId>selenium-chrome-driver</artifactId>
      <version>4.52.0</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>fish.payara.extras</groupId>
      <artifactId>payara-micro</artifactId>
      <version>${payara.version}</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.signal</groupId>
      <artifactId>embedded-redis</artifactId>
      <version>${embedded-redis.version}</version>
      <scope>test</scope>
    </dependency>
    <!-- benchmarks, which are among the tests but run in no build -->
    <dependency>
      <groupId>org.openjdk.jmh</groupId>
      <artifactId>jmh-core</artifactId>
      <version>${jmh.version}</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>com.github.ben-manes.caffeine</groupId>
      <artifactId>caffeine</artifactId>
      <version>3.3.1</version>
      <scope>test</scope>
    </dependency>
    <!-- programs written for Amazon SQS, which the tests of selaras.web.sqs run unchanged -->
    <dependency>
      <groupId>software.amazon.awssdk</groupId>
      <artifactId>sqs</artifactId>
      <version>2.59.7</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>com.amazonaws</groupId>
      <artifactId>amazon-sqs-java-messaging-lib</artifactId>
      <version>2.1.4</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.awspring.cloud</groupId>
      <artifactId>spring-cloud-aws-sqs</artifactId>
      <version>${spring.cloud.aws.version}</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.awspring.cloud</groupId>
      <artifactId>spring-cloud-aws-autoconfigure</artifactId>
      <version>${spring.cloud.aws.version}</version>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <finalName>selaras</finalName>
    <resources>
      <resource>
        <directory>src/main/resources</directory>
        <excludes>
          <exclude>selaras/version.properties</exclude>
        </excludes>
      </resource>
      <resource>
        <directory>src/main/resources</directory>
        <filtering>true</filtering>
        <includes>
          <include>selaras/version.properties</include>
        </includes>
      </resource>
    </resources>
    <plugins>
      <plugin>
        <artifactId>maven-toolchains-plugin</artifactId>
        <version>3.2.0</version>
        <executions>
          <execution>
            <!-- if no such JDK is found, the error contains this id -->
            <id>please-install-a-JDK-21-or-newer,-for-example-Temurin-25</id>
            <goals>
              <goal>select-jdk-toolchain</goal>
            </goals>
            <configuration>
              <version>[21,)</version>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <artifactId>maven-clean-plugin</artifactId>
        <version>3.5.0</version>
      </plugin>
      <plugin>
        <artifactId>maven-resources-plugin</artifactId>
        <version>3.3.1</version>
      </plugin>
      <plugin>
        <artifactId>maven-compiler-plugin</artifactId>
        <version>3.16.0</version>
        <configuration>
          <parameters>true</parameters>
          <compilerArgs>
            <arg>-Xlint:all,-processing,-serial,-classfile</arg>
            <arg>-Werror</arg>
          </compilerArgs>
        </configuration>
        <executions>
          <!-- the client, for an older Java; compiled first, since the resource adapter uses it -->
          <execution>
            <id>default-compile</id>
            <configuration>
              <release>17</release>
              <includes>
                <include>selaras/client/**</include>
                <include>selaras/pem/**</include>
                <include>selaras/localnode/**</include>
                <include>selaras/spring/**</include>
              </includes>
            </configuration>
          </execution>
          <execution>
            <id>server</id>
            <goals>
              <goal>compile</goal>
            </goals>
            <configuration>
              <excludes>
                <exclude>selaras/client/**</exclude>
                <exclude>selaras/pem/**</exclude>
                <exclude>selaras/localnode/**</exclude>
                <exclude>selaras/spring/**</exclude>
              </excludes>
            </configuration>
          </execution>
          <execution>
            <id>default-testCompile</id>
            <configuration>
              <annotationProcessorPaths combine.children="append">
                <path>
                  <groupId>org.openjdk.jmh</groupId>
                  <artifactId>jmh-generator-annprocess</artifactId>
                  <version>${jmh.version}</version>
                </path>
              </annotationProcessorPaths>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>com.diffplug.spotless</groupId>
        <artifactId>spotless-maven-plugin</artifactId>
        <version>3.11.0</version>
        <configuration>
          <java>
            <googleJavaFormat>
              <version>${google-java-format.version}</version>
            </googleJavaFormat>
          </java>
        </configuration>
        <executions>
          <execution>
            <goals>
              <goal>check</goal>
            </goals>
            <phase>validate</phase>
          </execution>
        </executions>
      </plugin>
      <!-- contains ShellCheck, so that it need not be installed -->
      <plugin>
        <groupId>dev.dimlight</groupId>
        <artifactId>shellcheck-maven-plugin</artifactId>
        <version>0.5.1</version>
        <configuration>
          <skip>${spotless.check.skip}</skip>
          <binaryResolutionMethod>embedded</binaryResolutionMethod>
          <failBuildIfWarnings>true</failBuildIfWarnings>
          <args>
            <!-- also checks the files that a script includes -->
            <arg>--external-sources</arg>
            <arg>--check-sourced</arg>
          </args>
          <sourceDirs>
            <sourceDir>
              <directory>${project.basedir}</directory>
              <includes>
                <include>.ci/run</include>
                <include>jmeter/*.sh</include>
                <include>docker/*.sh</include>
                <include>payara/*.sh</include>
                <include>payara/release/*.sh</include>
                <include>src/eslint/*.sh</include>
                <include>src/test/*.sh</include>
              </includes>
            </sourceDir>
          </sourceDirs>
        </configuration>
        <executions>
          <execution>
            <goals>
              <goal>check</goal>
            </goals>
            <phase>validate</phase>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>exec-maven-plugin</artifactId>
        <version>3.6.2</version>
        <executions>
          <execution>
            <id>eslint</id>
            <goals>
              <goal>exec</goal>
            </goals>
            <phase>validate</phase>
            <configuration>
              <skip>${spotless.check.skip}</skip>
              <executable>bash</executable>
              <arguments>
                <argument>src/eslint/check.sh</argument>
              </arguments>
            </configuration>
          </execution>
          <execution>
            <id>slowest-tests</id>
            <goals>
              <goal>exec</goal>
            </goals>
            <phase>post-integration-test</phase>
            <configuration>
              <skip>${skipTests}</skip>
              <executable>${java.program}</executable>
              <arguments>
                <argument>-cp</argument>
                <argument>${project.build.testOutputDirectory}</argument>
                <argument>selaras.testing.SlowestTests</argument>
                <argument>${project.build.directory}/surefire-reports</argument>
                <argument>${project.build.directory}/failsafe-reports</argument>
              </arguments>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <artifactId>maven-surefire-plugin</artifactId>
        <version>${surefire.version}</version>
        <configuration>
          <!-- some tests mostly wait, so two JVMs would not use two processors -->
          <forkCount>3</forkCount>
          <!-- the garbage collector of the nodes, since one test measures the memory of locks -->
          <argLine>${argLine} -XX:TieredStopAtLevel=1</argLine>
        </configuration>
      </plugin>
      <plugin>
        <artifactId>maven-failsafe-plugin</artifactId>
        <version>${surefire.version}</version>
        <configuration>
          <!-- Most tests wait for nodes, so two JVMs run at the same time. Each has its own nodes, which its test
               classes share. -->
          <forkCount>2</forkCount>
          <argLine>${argLine} @src/test/jvm.options</argLine>
          <runOrder>alphabetical</runOrder>
          <systemPropertyVariables>
            <!-- with this sign, Maven does not treat the value as an empty property -->
            <selaras.jvm>+${surefire.forkNumber}</selaras.jvm>
            <!-- the directories in target/servers -->
            <selaras.wildfly>wildfly-${wildfly.version}</selaras.wildfly>
            <selaras.openliberty>openliberty-${openliberty.version}</selaras.openliberty>
          </systemPropertyVariables>
          <!-- The tests use the Grizzly of the server, since Maven Central does not have its HTTP/2 module in this
               version. -->
          <classpathDependencyExcludes>
            <classpathDependencyExclude>org.glassfish.grizzly:grizzly-framework</classpathDependencyExclude>
            <classpathDependencyExclude>org.glassfish.grizzly:grizzly-http</classpathDependencyExclude>
            <classpathDependencyExclude>org.glassfish.grizzly:grizzly-http-server</classpathDependencyExclude>
            <classpathDependencyExclude>org.glassfish.grizzly:grizzly-http2</classpathDependencyExclude>
          </classpathDependencyExcludes>
          <additionalClasspathElements>
            <additionalClasspathElement>${project.build.directory}/run/nucleus-grizzly-all.jar</additionalClasspathElement>
          </additionalClasspathElements>
          <!-- the tests tell Selenium where the browser and its driver are, so it need not search or download -->
          <environmentVariables>
            <SE_OFFLINE>true</SE_OFFLINE>
            <SE_AVOID_STATS>true</SE_AVOID_STATS>
          </environmentVariables>
        </configuration>
        <executions>
          <execution>
            <id>on-nodes</id>
            <goals>
              <goal>integration-test</goal>
              <goal>verify</goal>
            </goals>
            <configuration>
              <!-- these run earlier, see the profile all-tests; -Dit.test=... overrides the exclusion -->
              <excludes>
                <exclude>**/*$*</exclude>
                <exclude>**/hangup/*IT.java</exclude>
                <exclude>**/jwt/*IT.java</exclude>
                <exclude>**/ratis/*IT.java</exclude>
                <exclude>**/redis/*IT.java</exclude>
              </excludes>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <artifactId>maven-war-plugin</artifactId>
        <version>3.5.1</version>
        <configuration>
          <webResources>
            <resource>
              <directory>${project.build.directory}/swagger-ui</directory>
              <targetPath>docs</targetPath>
            </resource>
            <resource>
              <directory>${project.build.directory}/uplot</directory>
              <targetPath>console/uplot</targetPath>
            </resource>
            <!-- the original file, since the server adds a member that is not part of OpenAPI -->
            <resource>
              <directory>src/main/resources/META-INF</directory>
              <includes>
                <include>openapi.yaml</include>
              </includes>
              <targetPath>docs</targetPath>
            </resource>
            <resource>
              <directory>${project.build.directory}/core</directory>
              <targetPath>WEB-INF/lib</targetPath>
            </resource>
          </webResources>
          <!-- the other classes are in selaras-core.jar, or do not belong to the server -->
          <packagingExcludes>%regex[WEB-INF/classes/selaras/(?!boot/|web/)[^/]+/.*]</packagingExcludes>
        </configuration>
      </plugin>
      <!-- Two jars that contain their libraries in renamed packages, so that these cannot conflict with those of an
           application: target/selaras-client.jar is the Java client with Gson, and target/selaras-connector.jar the
           resource adapter with the client and Gson. -->
      <plugin>
        <artifactId>maven-shade-plugin</artifactId>
        <version>3.6.2</version>
        <configuration>
          <skip>${shade.skip}</skip>
          <createDependencyReducedPom>false</createDependencyReducedPom>
          <artifactSet>
            <includes>
              <include>com.google.code.gson:gson</include>
            </includes>
          </artifactSet>
          <filters>
            <!-- the plugin would add to the WAR, the main artifact -->
            <filter>
              <artifact>${project.groupId}:${project.artifactId}</artifact>
              <excludes>
                <exclude>**</exclude>
              </excludes>
            </filter>
            <filter>
              <artifact>com.google.code.gson:gson</artifact>
              <includes>
                <include>com/google/gson/**</include>
              </includes>
            </filter>
          </filters>
        </configuration>
        <executions>
          <execution>
            <id>client</id>
            <goals>
              <goal>shade</goal>
            </goals>
            <configuration>
              <outputFile>${project.build.directory}/selaras-client.jar</outputFile>
              <extraJars>
                <extraJar>${project.build.directory}/client/classes.jar</extraJar>
              </extraJars>
              <relocations>
                <relocation>
                  <pattern>com.google.gson</pattern>
                  <shadedPattern>selaras.client.gson</shadedPattern>
                </relocation>
              </relocations>
              <transformers>
                <transformer implementation="org.apache.maven.plugins.shade.resource.ManifestResourceTransformer">
                  <manifestEntries>
                    <Automatic-Module-Name>selaras.client</Automatic-Module-Name>
                    <Implementation-Version>${project.version}</Implementation-Version>
                  </manifestEntries>
                </transformer>
              </transformers>
            </configuration>
          </execution>
          <execution>
            <id>connector</id>
            <goals>
              <goal>shade</goal>
            </goals>
            <configuration>
              <outputFile>${project.build.directory}/selaras-connector.jar</outputFile>
              <extraJars>
                <extraJar>${project.build.directory}/connector/classes.jar</extraJar>
              </extraJars>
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
                  <pattern>selaras.pem</pattern>
                  <shadedPattern>selaras.connector.pem</shadedPattern>
                </relocation>
              </relocations>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <artifactId>maven-antrun-plugin</artifactId>
        <version>3.2.0</version>
        <executions>
          <execution>
            <!-- Deletes the classes of sources that were moved or renamed. They would stay in the WAR and prevent its
                 deployment. -->
            <id>orphaned-classes</id>
            <phase>process-resources</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <target>
                <macrodef name="remove-orphans">
                  <attribute name="classes"/>
                  <sequential>
                    <delete>
                      <fileset dir="@{classes}" includes="selaras/**/*.class" erroronmissingdir="false">
                        <not>
                          <present targetdir="src/main/java">
                            <regexpmapper from="^([^$$]*)(\$$.*)?\.class$$" to="\1.java"/>
                          </present>
                        </not>
                      </fileset>
                    </delete>
                  </sequential>
                </macrodef>
                <remove-orphans classes="${project.build.outputDirectory}"/>
                <remove-orphans classes="${project.build.directory}/selaras/WEB-INF/classes"/>
                <!-- the same for descriptors, for services of the tests whose class is gone, and for the jar whose name
                     changes with its content -->
                <delete>
                  <fileset dir="${project.build.directory}/core" includes="launcher-*.jar" erroronmissingdir="false"/>
                  <fileset dir="${project.build.directory}/selaras/WEB-INF/lib" includes="launcher-*.jar" erroronmissingdir="false"/>
                  <fileset dir="${project.build.directory}/selaras/WEB-INF" includes="*.xml" erroronmissingdir="false"/>
                  <fileset dir="${project.build.testOutputDirectory}" includes="META-INF/**" erroronmissingdir="false"/>
                </delete>
              </target>
            </configuration>
          </execution>
          <execution>
            <id>libraries</id>
            <phase>prepare-package</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <target>
                <!-- the directories are missing while the Docker image downloads the libraries of the empty project -->
                <jar destfile="${project.build.directory}/client/classes.jar" modificationtime="01/01/2026 12:00 AM">
                  <fileset dir="${project.build.outputDirectory}" includes="selaras/client/**,selaras/pem/**"
                           erroronmissingdir="false"/>
                  <!-- makes the jar a bean archive -->
                  <zipfileset dir="src/main/resources/selaras/client/cdi" includes="beans.xml"
                              prefix="META-INF" erroronmissingdir="false"/>
                  <zipfileset dir="src/main/resources/selaras/client/cdi" includes="*.Extension"
                              prefix="META-INF/services" erroronmissingdir="false"/>
                </jar>
                <jar destfile="${project.build.directory}/selaras-client-sources.jar" modificationtime="01/01/2026 12:00 AM">
                  <fileset dir="src/main/java" includes="selaras/client/**,selaras/pem/**" erroronmissingdir="false"/>
                </jar>

                <jar destfile="${project.build.directory}/connector/classes.jar" modificationtime="01/01/2026 12:00 AM">
                  <fileset dir="${project.build.outputDirectory}" erroronmissingdir="false"
                           includes="selaras/connector/**,selaras/client/http/**,selaras/client/json/**,selaras/client/lease/**,selaras/client/queue/**,selaras/pem/**"/>
                  <zipfileset dir="src/main/resources/selaras/connector" includes="*.Extension"
                              prefix="META-INF/services" erroronmissingdir="false"/>
                </jar>
                <jar destfile="${project.build.directory}/selaras-connector-sources.jar" modificationtime="01/01/2026 12:00 AM">
                  <fileset dir="src/main/java" includes="selaras/connector/**" erroronmissingdir="false"/>
                </jar>

                <!-- Classes without annotations, which the server need not scan. In WEB-INF/classes it would also read
                     all library classes that they refer to, which takes a twelfth of the processor time of a start. -->
                <jar destfile="${project.build.directory}/core/selaras-core.jar" modificationtime="01/01/2026 12:00 AM">
                  <fileset dir="${project.build.outputDirectory}" includes="selaras/*/**/*" erroronmissingdir="false"
                           excludes="selaras/boot/**,selaras/web/**,selaras/client/**,selaras/connector/**,selaras/localnode/**,selaras/launcher/**,selaras/spring/**"/>
                </jar>
                <!-- The scripts put all libraries but selaras-core.jar on the class path of the server. Change the number
                     when the classes change, since installed libraries are known by their names. -->
                <jar destfile="${project.build.directory}/core/launcher-3.jar" modificationtime="01/01/2026 12:00 AM">
                  <fileset dir="${project.build.outputDirectory}" includes="selaras/launcher/**" erroronmissingdir="false"/>
                </jar>
              </target>
            </configuration>
          </execution>
          <execution>
            <id>archives</id>
            <phase>package</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <target>
                <!-- Payara scans all ten thousand classes of the libraries for annotations, which takes a fifth of the
                     processor time of a start and finds nothing. It skips a library if the directory exists into which
                     it would unpack the library, so the WAR contains these directories. -->
                <touch mkdirs="true">
                  <fileset dir="${project.build.directory}/selaras/WEB-INF/lib" includes="*.jar"/>
                  <mapper type="glob" from="*.jar" to="${project.build.directory}/unscanned/WEB-INF__lib__*_jar/unscanned"/>
                </touch>
                <zip destfile="${project.build.directory}/selaras.war" update="true"
                     basedir="${project.build.directory}/unscanned" modificationtime="01/01/2026 12:00 AM"/>

                <!-- a node for the integration tests of users, which contains the WAR -->
                <jar destfile="${project.build.directory}/selaras-testing.jar" modificationtime="01/01/2026 12:00 AM">
                  <fileset dir="${project.build.outputDirectory}" includes="selaras/localnode/**" erroronmissingdir="false"/>
                  <zipfileset dir="${project.build.directory}" includes="selaras.war" prefix="selaras/localnode"/>
                  <zipfileset dir="payara" includes="*.options,*.json,*.asadmin,*.properties"
                              prefix="selaras/localnode/payara" erroronmissingdir="false"/>
                </jar>
                <jar destfile="${project.build.directory}/selaras-testing-sources.jar" modificationtime="01/01/2026 12:00 AM">
                  <fileset dir="src/main/java" includes="selaras/localnode/**" erroronmissingdir="false"/>
                </jar>

                <jar destfile="${project.build.directory}/selaras-spring-boot-starter.jar" modificationtime="01/01/2026 12:00 AM">
                  <fileset dir="${project.build.outputDirectory}" includes="selaras/spring/*.class" erroronmissingdir="false"/>
                  <zipfileset dir="src/main/resources/selaras/spring" includes="*.json"
                              prefix="META-INF" erroronmissingdir="false"/>
                  <zipfileset dir="src/main/resources/selaras/spring" includes="*.imports"
                              prefix="META-INF/spring" erroronmissingdir="false"/>
                </jar>
                <jar destfile="${project.build.directory}/selaras-spring-boot-starter-sources.jar" modificationtime="01/01/2026 12:00 AM">
                  <fileset dir="src/main/java" includes="selaras/spring/**" erroronmissingdir="false"/>
                </jar>

                <!-- the POMs of these two, with the versions filled in -->
                <copy todir="${project.build.directory}" overwrite="true" failonerror="false">
                  <fileset dir="src" includes="localnode/pom.xml,spring/pom.xml" erroronmissingdir="false"/>
                  <filterchain>
                    <expandproperties/>
                  </filterchain>
                </copy>

                <!-- The resource adapter as it is deployed. It is made here and not by the maven-rar-plugin, which would need
                     a module: a project that builds a WAR has none. -->
                <zip destfile="${project.build.directory}/selaras.rar" basedir="${project.build.directory}"
                     includes="selaras-connector.jar" modificationtime="01/01/2026 12:00 AM"/>
              </target>
            </configuration>
          </execution>
          <execution>
            <!-- the pages of the public classes, which IDEs show -->
            <id>javadoc</id>
            <phase>install</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <target>
                <macrodef name="document">
                  <attribute name="artifact"/>
                  <attribute name="packages"/>
                  <sequential>
                    <javadoc destdir="${project.build.directory}/javadoc/@{artifact}" packagenames="@{packages}"
                             sourcepath="src/main/java" classpathref="maven.compile.classpath" source="17"
                             encoding="UTF-8" docencoding="UTF-8" charset="UTF-8" failonerror="true"
                             additionalparam="-Xdoclint:none -notimestamp -quiet"/>
                    <jar destfile="${project.build.directory}/@{artifact}-javadoc.jar"
                         basedir="${project.build.directory}/javadoc/@{artifact}" modificationtime="01/01/2026 12:00 AM"/>
                  </sequential>
                </macrodef>
                <document artifact="selaras-client"
                          packages="selaras.client,selaras.client.exceptions,selaras.client.lease,selaras.client.queue,selaras.client.cdi,selaras.client.shedlock"/>
                <document artifact="selaras-spring-boot-starter" packages="selaras.spring"/>
              </target>
            </configuration>
          </execution>
          <execution>
            <!-- target/selaras-VERSION.tar.gz: all that a node needs but Java and Redis -->
            <id>release</id>
            <phase>package</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <skip>${release.skip}</skip>
              <target>
                <exec executable="bash" failonerror="true">
                  <arg value="payara/release/assemble.sh"/>
                  <arg value="${project.version}"/>
                </exec>
              </target>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <artifactId>maven-install-plugin</artifactId>
        <version>3.1.4</version>
        <configuration>
          <groupId>${project.groupId}</groupId>
          <version>${project.version}</version>
          <packaging>jar</packaging>
        </configuration>
        <executions>
          <execution>
            <!-- with its own coordinates, and a POM without dependencies -->
            <id>client</id>
            <phase>install</phase>
            <goals>
              <goal>install-file</goal>
            </goals>
            <configuration>
              <file>${project.build.directory}/selaras-client.jar</file>
              <sources>${project.build.directory}/selaras-client-sources.jar</sources>
              <javadoc>${project.build.directory}/selaras-client-javadoc.jar</javadoc>
              <artifactId>selaras-client</artifactId>
            </configuration>
          </execution>
          <execution>
            <id>testing</id>
            <phase>install</phase>
            <goals>
              <goal>install-file</goal>
            </goals>
            <configuration>
              <file>${project.build.directory}/selaras-testing.jar</file>
              <sources>${project.build.directory}/selaras-testing-sources.jar</sources>
              <pomFile>${project.build.directory}/localnode/pom.xml</pomFile>
            </configuration>
          </execution>
          <execution>
            <id>spring</id>
            <phase>install</phase>
            <goals>
              <goal>install-file</goal>
            </goals>
            <configuration>
              <file>${project.build.directory}/selaras-spring-boot-starter.jar</file>
              <sources>${project.build.directory}/selaras-spring-boot-starter-sources.jar</sources>
              <javadoc>${project.build.directory}/selaras-spring-boot-starter-javadoc.jar</javadoc>
              <pomFile>${project.build.directory}/spring/pom.xml</pomFile>
            </configuration>
          </execution>
          <execution>
            <!-- with the coordinates of the WAR and a classifier -->
            <id>connector</id>
            <phase>install</phase>
            <goals>
              <goal>install-file</goal>
            </goals>
            <configuration>
              <file>${project.build.directory}/selaras-connector.jar</file>
              <artifactId>${project.artifactId}</artifactId>
              <classifier>connector</classifier>
              <generatePom>false</generatePom>
            </configuration>
          </execution>
          <execution>
            <!-- the same jar with its own coordinates, so that it does not bring the dependencies of the WAR -->
            <id>selaras-connector</id>
            <phase>install</phase>
            <goals>
              <goal>install-file</goal>
            </goals>
            <configuration>
              <file>${project.build.directory}/selaras-connector.jar</file>
              <sources>${project.build.directory}/selaras-connector-sources.jar</sources>
              <artifactId>selaras-connector</artifactId>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <!-- the programs that a node needs besides the WAR: target/run/payara-micro.jar and target/run/redis-server-* -->
      <plugin>
        <artifactId>maven-dependency-plugin</artifactId>
        <version>3.11.0</version>
        <executions>
          <execution>
            <id>server</id>
            <phase>prepare-package</phase>
            <goals>
              <goal>copy</goal>
            </goals>
            <configuration>
              <artifactItems>
                <artifactItem>
                  <groupId>fish.payara.extras</groupId>
                  <artifactId>payara-micro</artifactId>
                  <destFileName>payara-micro.jar</destFileName>
                </artifactItem>
              </artifactItems>
              <outputDirectory>${project.build.directory}/run</outputDirectory>
            </configuration>
          </execution>
          <!-- the Grizzly of the server, for the tests, and the two files of each WebJar that the pages use -->
          <execution>
            <id>parts-of-libraries</id>
            <phase>prepare-package</phase>
            <goals>
              <goal>unpack</goal>
            </goals>
            <configuration>
              <artifactItems>
                <artifactItem>
                  <groupId>fish.payara.extras</groupId>
                  <artifactId>payara-micro</artifactId>
                  <includes>MICRO-INF/runtime/nucleus-grizzly-all.jar</includes>
                  <fileMappers>
                    <org.codehaus.plexus.components.io.filemappers.FlattenFileMapper/>
                  </fileMappers>
                  <outputDirectory>${project.build.directory}/run</outputDirectory>
                </artifactItem>
                <artifactItem>
                  <groupId>org.webjars</groupId>
                  <artifactId>swagger-ui</artifactId>
                  <version>5.34.1</version>
                  <includes>**/swagger-ui.css,**/swagger-ui-bundle.js</includes>
                  <fileMappers>
                    <org.codehaus.plexus.components.io.filemappers.FlattenFileMapper/>
                  </fileMappers>
                  <outputDirectory>${project.build.directory}/swagger-ui</outputDirectory>
                </artifactItem>
                <artifactItem>
                  <groupId>org.webjars.npm</groupId>
                  <artifactId>uplot</artifactId>
                  <version>1.6.30</version>
                  <includes>**/uPlot.esm.js,**/uPlot.min.css</includes>
                  <fileMappers>
                    <org.codehaus.plexus.components.io.filemappers.FlattenFileMapper/>
                  </fileMappers>
                  <outputDirectory>${project.build.directory}/uplot</outputDirectory>
                </artifactItem>
              </artifactItems>
            </configuration>
          </execution>
          <execution>
            <id>redis</id>
            <phase>generate-test-resources</phase>
            <goals>
              <goal>unpack</goal>
            </goals>
            <configuration>
              <artifactItems>
                <artifactItem>
                  <groupId>org.signal</groupId>
                  <artifactId>embedded-redis</artifactId>
                  <includes>redis-server-*</includes>
                </artifactItem>
              </artifactItems>
              <outputDirectory>${project.build.directory}/run</outputDirectory>
            </configuration>
          </execution>
          <!-- the other application servers on which the resource adapter is tested -->
          <execution>
            <id>application-servers</id>
            <phase>pre-integration-test</phase>
            <goals>
              <goal>unpack</goal>
            </goals>
            <configuration>
              <skip>${skipITs}</skip>
              <artifactItems>
                <artifactItem>
                  <groupId>org.wildfly</groupId>
                  <artifactId>wildfly-dist</artifactId>
                  <version>${wildfly.version}</version>
                  <type>zip</type>
                </artifactItem>
                <artifactItem>
                  <groupId>io.openliberty</groupId>
                  <artifactId>openliberty-runtime</artifactId>
                  <version>${openliberty.version}</version>
                  <type>zip</type>
                  <!-- the directory in the archive has no version -->
                  <outputDirectory>${project.build.directory}/servers/openliberty-${openliberty.version}</outputDirectory>
                </artifactItem>
              </artifactItems>
              <outputDirectory>${project.build.directory}/servers</outputDirectory>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <!-- Error Prone checks the code during the compilation; the property that skips the linters skips it too -->
      <id>error-prone</id>
      <activation>
        <property>
          <name>!spotless.check.skip</name>
        </property>
      </activation>
      <build>
        <plugins>
          <plugin>
            <artifactId>maven-compiler-plugin</artifactId>
            <configuration>
              <fork>true</fork>
              <compilerArgs combine.children="append">
                <arg>-XDcompilePolicy=simple</arg>
                <arg>--should-stop=ifError=FLOW</arg>
                <!-- Disabled are checks of style, and three that do not fit this code: it compares by identity on
                     purpose, it ignores some futures, and Nimbus needs a java.util.Date. -->
                <arg>-Xplugin:ErrorProne -XepDisableWarningsInGeneratedCode -XepExcludedPaths:.*/generated-.* -Xep:ReferenceEquality:OFF -Xep:FutureReturnValueIgnored:OFF -Xep:JavaUtilDate:OFF -Xep:AddressSelection:OFF -Xep:AnnotateFormatMethod:OFF -Xep:ArrayRecordComponent:OFF -Xep:AssignmentExpression:OFF -Xep:CanonicalDuration:OFF -Xep:EnumOrdinal:OFF -Xep:InlineFormatString:OFF -Xep:JdkObsolete:OFF -Xep:LongDoubleConversion:OFF -Xep:MissingSummary:OFF -Xep:StaticAssignmentOfThrowable:OFF -Xep:StringSplitter:OFF -Xep:UndefinedEquals:OFF</arg>
                <!-- javac runs too briefly for the second compiler to pay off. So does Maven: see .mvn/jvm.config. -->
                <arg>-J-XX:TieredStopAtLevel=1</arg>
                <arg>-J-XX:+UseSerialGC</arg>
                <arg>-J--add-exports=jdk.compiler/com.sun.tools.javac.api=ALL-UNNAMED</arg>
                <arg>-J--add-exports=jdk.compiler/com.sun.tools.javac.file=ALL-UNNAMED</arg>
                <arg>-J--add-exports=jdk.compiler/com.sun.tools.javac.main=ALL-UNNAMED</arg>
                <arg>-J--add-exports=jdk.compiler/com.sun.tools.javac.model=ALL-UNNAMED</arg>
                <arg>-J--add-exports=jdk.compiler/com.sun.tools.javac.parser=ALL-UNNAMED</arg>
                <arg>-J--add-exports=jdk.compiler/com.sun.tools.javac.processing=ALL-UNNAMED</arg>
                <arg>-J--add-exports=jdk.compiler/com.sun.tools.javac.tree=ALL-UNNAMED</arg>
                <arg>-J--add-exports=jdk.compiler/com.sun.tools.javac.util=ALL-UNNAMED</arg>
                <arg>-J--add-opens=jdk.compiler/com.sun.tools.javac.code=ALL-UNNAMED</arg>
                <arg>-J--add-opens=jdk.compiler/com.sun.tools.javac.comp=ALL-UNNAMED</arg>
              </compilerArgs>
              <annotationProcessorPaths combine.children="append">
                <path>
                  <groupId>com.google.errorprone</groupId>
                  <artifactId>error_prone_core</artifactId>
                  <version>2.53.0</version>
                </path>
              </annotationProcessorPaths>
            </configuration>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <!-- Integration tests that need no node run while the server for all others is unpacked and the archive of
           its classes is written, which keeps one processor busy for a minute. -->
      <id>all-tests</id>
      <activation>
        <property>
          <name>!it.test</name>
        </property>
      </activation>
      <build>
        <plugins>
          <plugin>
            <groupId>org.codehaus.mojo</groupId>
            <artifactId>exec-maven-plugin</artifactId>
            <executions>
              <execution>
                <id>server-of-tests</id>
                <goals>
                  <goal>exec</goal>
                </goals>
                <phase>pre-integration-test</phase>
                <configuration>
                  <skip>${skipITs}</skip>
                  <async>true</async>
                  <executable>${java.program}</executable>
                  <arguments>
                    <!-- the numbers 1 to 3 and their ports belong to the tests -->
                    <argument>-Dselaras.jvm=4</argument>
                    <argument>-cp</argument>
                    <argument>${project.build.testOutputDirectory}</argument>
                    <argument>selaras.testing.SharedServer</argument>
                  </arguments>
                </configuration>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <artifactId>maven-failsafe-plugin</artifactId>
            <executions>
              <execution>
                <id>without-nodes</id>
                <goals>
                  <goal>integration-test</goal>
                </goals>
                <phase>pre-integration-test</phase>
                <configuration>
                  <!-- these tests mostly wait. Those of Redis run first and take longest. Those of Ratis need a quiet
                       machine, so they run when the class archive is complete. -->
                  <forkCount>3</forkCount>
                  <runOrder>reversealphabetical</runOrder>
                  <includes>
                    <include>**/hangup/*IT.java</include>
                    <include>**/jwt/*IT.java</include>
                    <include>**/ratis/*IT.java</include>
                    <include>**/redis/*IT.java</include>
                  </includes>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <!-- a run of one integration test needs no release -->
      <id>one-test</id>
      <activation>
        <property>
          <name>it.test</name>
        </property>
      </activation>
      <properties>
        <release.skip>true</release.skip>
      </properties>
    </profile>
    <profile>
      <id>newer-jdk</id>
      <activation>
        <jdk>[21,)</jdk>
      </activation>
      <properties>
        <!-- 1.37.0 does not work with this version of Spotless -->
        <google-java-format.version>1.36.1</google-java-format.version>
        <!-- the JDK that runs the build, since the one on the PATH may be older -->
        <java.program>${java.home}/bin/java</java.program>
      </properties>
    </profile>
    <profile>
      <!-- mvn -Pload verify: runs only the load plan, against a running cluster -->
      <id>load</id>
      <properties>
        <maven.main.skip>true</maven.main.skip>
        <maven.test.skip>true</maven.test.skip>
        <maven.resources.skip>true</maven.resources.skip>
        <maven.war.skip>true</maven.war.skip>
        <shade.skip>true</shade.skip>
        <exec.skip>true</exec.skip>
        <maven.antrun.skip>true</maven.antrun.skip>
        <mdep.skip>true</mdep.skip>
        <spotless.check.skip>true</spotless.check.skip>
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
            <!-- 3.8.0 needs Maven 3.9 -->
            <version>3.7.0</version>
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
              <testFilesDirectory>${project.basedir}/jmeter</testFilesDirectory>
              <testResultsTimestamp>false</testResultsTimestamp>
              <generateReports>true</generateReports>
              <customPropertiesFiles>
                <file>${project.basedir}/jmeter/user.properties</file>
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
    </profile>
  </profiles>
</project>
