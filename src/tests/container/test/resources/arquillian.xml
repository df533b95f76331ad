<arquillian xmlns="http://jboss.org/schema/arquillian">
  <defaultProtocol type="Servlet 5.0">
    <property name="host">127.0.0.1</property>
  </defaultProtocol>
  <container qualifier="payara" default="true">
    <configuration>
      <!-- otherwise Arquillian passes an option that starts Hazelcast after all -->
      <property name="clusterEnabled">true</property>
      <property name="extraMicroOptions">${selaras.payara.options}</property>
      <!-- on a busy machine, a start without the class archive can take more than the default of 180 -->
      <property name="startupTimeoutInSeconds">600</property>
    </configuration>
  </container>
</arquillian>
