<arquillian xmlns="http://jboss.org/schema/arquillian">
  <defaultProtocol type="Servlet 5.0">
    <property name="host">127.0.0.1</property>
  </defaultProtocol>
  <container qualifier="payara" default="true">
    <configuration>
      <property name="extraMicroOptions">${selaras.payara.options}</property>
    </configuration>
  </container>
</arquillian>
