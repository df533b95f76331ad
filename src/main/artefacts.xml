<?xml version="1.0" encoding="UTF-8"?>
<!-- What each artefact consists of. Maven builds only one artefact in a project, so pom.xml has Ant run these targets. -->
<project name="artefacts">
  <target name="process-resources" depends="orphans"/>
  <target name="prepare-package" depends="server-libraries,client,connector"/>
  <target name="package" depends="server,adapter,testing,spring"/>
  <target name="install" depends="client-javadoc,spring-javadoc"/>

  <property name="out" location="${project.build.directory}"/>
  <property name="classes" location="${project.build.outputDirectory}"/>
  <!-- the same time for all entries, so that a build can be repeated -->
  <presetdef name="archive"><jar modificationtime="01/01/2026 12:00 AM"/></presetdef>
  <presetdef name="plain-archive"><zip modificationtime="01/01/2026 12:00 AM"/></presetdef>
  <!-- the directories are missing while the Docker image downloads the libraries of the empty project -->
  <presetdef name="part"><zipfileset erroronmissingdir="false"/></presetdef>
  <presetdef name="files"><fileset erroronmissingdir="false"/></presetdef>

  <macrodef name="sources">
    <attribute name="artifact"/>
    <attribute name="includes"/>
    <sequential>
      <archive destfile="${out}/@{artifact}-sources.jar">
        <part dir="src/main/java" includes="@{includes}"/>
      </archive>
    </sequential>
  </macrodef>

  <!-- the pages of the public classes, which IDEs show -->
  <macrodef name="document">
    <attribute name="artifact"/>
    <attribute name="packages"/>
    <sequential>
      <javadoc destdir="${out}/javadoc/@{artifact}" packagenames="@{packages}" sourcepath="src/main/java"
               classpathref="maven.compile.classpath" source="17" encoding="UTF-8" docencoding="UTF-8" charset="UTF-8"
               failonerror="true" additionalparam="-Xdoclint:none -notimestamp -quiet"/>
      <archive destfile="${out}/@{artifact}-javadoc.jar" basedir="${out}/javadoc/@{artifact}"/>
    </sequential>
  </macrodef>

  <!-- the POM of an artefact, with the versions filled in -->
  <macrodef name="pom">
    <attribute name="folder"/>
    <sequential>
      <copy todir="${out}" overwrite="true">
        <files dir="src" includes="@{folder}/pom.xml"/>
        <filterchain><expandproperties/></filterchain>
      </copy>
    </sequential>
  </macrodef>

  <!-- Deletes the classes of sources that were moved or renamed. They would stay in the WAR and prevent its deployment. -->
  <target name="orphans">
    <selector id="without-source">
      <not>
        <present targetdir="src/main/java">
          <regexpmapper from="^([^$$]*)(\$$.*)?\.class$$" to="\1.java"/>
        </present>
      </not>
    </selector>
    <delete>
      <files dir="${classes}" includes="selaras/**/*.class"><selector refid="without-source"/></files>
      <files dir="${out}/selaras/WEB-INF/classes" includes="selaras/**/*.class"><selector refid="without-source"/></files>
      <!-- the same for descriptors, for services of the tests, and for the jar whose name changes with its content -->
      <files dir="${out}" includes="selaras/WEB-INF/*.xml,core/launcher-*.jar,selaras/WEB-INF/lib/launcher-*.jar"/>
      <files dir="${project.build.testOutputDirectory}" includes="META-INF/**"/>
    </delete>
  </target>

  <!-- selaras.war, the server -->

  <target name="server-libraries">
    <!-- Classes without annotations, which the server need not scan. In WEB-INF/classes it would also read all library
         classes that they refer to, which takes a twelfth of the processor time of a start. -->
    <archive destfile="${out}/core/selaras-core.jar">
      <part dir="${classes}" includes="selaras/*/**/*"
            excludes="selaras/boot/,selaras/web/,selaras/client/,selaras/connector/,selaras/localnode/,selaras/launcher/,selaras/spring/"/>
    </archive>
    <!-- The scripts put all libraries but selaras-core.jar on the class path of the server. Change the number when the
         classes change, since installed libraries are known by their names. -->
    <archive destfile="${out}/core/launcher-3.jar">
      <part dir="${classes}" includes="selaras/launcher/"/>
    </archive>
  </target>

  <!-- Payara scans all ten thousand classes of the libraries for annotations, which takes a fifth of the processor time
       of a start and finds nothing. It skips a library if the directory exists into which it would unpack the library,
       so the WAR contains these directories. -->
  <target name="server">
    <touch mkdirs="true">
      <fileset dir="${out}/selaras/WEB-INF/lib" includes="*.jar"/>
      <mapper type="glob" from="*.jar" to="${out}/unscanned/WEB-INF__lib__*_jar/unscanned"/>
    </touch>
    <plain-archive destfile="${out}/selaras.war" update="true" basedir="${out}/unscanned"/>
  </target>

  <!-- selaras-client.jar, to whose classes pom.xml adds Gson -->

  <target name="client">
    <archive destfile="${out}/client/classes.jar">
      <part dir="${classes}" includes="selaras/client/,selaras/pem/"/>
      <!-- makes the jar a bean archive -->
      <part dir="src/main/resources/selaras/client/cdi" includes="beans.xml" prefix="META-INF"/>
      <part dir="src/main/resources/selaras/client/cdi" includes="*.Extension" prefix="META-INF/services"/>
    </archive>
    <sources artifact="selaras-client" includes="selaras/client/,selaras/pem/"/>
  </target>

  <target name="client-javadoc">
    <document artifact="selaras-client"
              packages="selaras.client,selaras.client.exceptions,selaras.client.lease,selaras.client.queue,selaras.client.cdi,selaras.client.shedlock"/>
  </target>

  <!-- selaras-connector.jar, to whose classes pom.xml adds Gson, and selaras.rar, in which it is deployed -->

  <target name="connector">
    <archive destfile="${out}/connector/classes.jar">
      <part dir="${classes}"
            includes="selaras/connector/,selaras/client/http/,selaras/client/json/,selaras/client/lease/,selaras/client/queue/,selaras/pem/"/>
      <part dir="src/main/resources/selaras/connector" includes="*.Extension" prefix="META-INF/services"/>
    </archive>
    <sources artifact="selaras-connector" includes="selaras/connector/"/>
  </target>

  <target name="adapter">
    <plain-archive destfile="${out}/selaras.rar" basedir="${out}" includes="selaras-connector.jar"/>
  </target>

  <!-- selaras-testing.jar, a node for the integration tests of users -->

  <target name="testing" depends="server">
    <archive destfile="${out}/selaras-testing.jar">
      <part dir="${classes}" includes="selaras/localnode/"/>
      <part dir="${out}" includes="selaras.war" prefix="selaras/localnode"/>
      <part dir="payara" includes="*.options,*.json,*.asadmin,*.properties" prefix="selaras/localnode/payara"/>
    </archive>
    <sources artifact="selaras-testing" includes="selaras/localnode/"/>
    <pom folder="localnode"/>
  </target>

  <!-- selaras-spring-boot-starter.jar -->

  <target name="spring">
    <archive destfile="${out}/selaras-spring-boot-starter.jar">
      <part dir="${classes}" includes="selaras/spring/*.class"/>
      <part dir="src/main/resources/selaras/spring" includes="*.json" prefix="META-INF"/>
      <part dir="src/main/resources/selaras/spring" includes="*.imports" prefix="META-INF/spring"/>
    </archive>
    <sources artifact="selaras-spring-boot-starter" includes="selaras/spring/"/>
    <pom folder="spring"/>
  </target>

  <target name="spring-javadoc">
    <document artifact="selaras-spring-boot-starter" packages="selaras.spring"/>
  </target>
</project>
