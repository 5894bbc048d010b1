<!-- The clients of the tests log nothing. The brokers have their own configuration. -->
<configuration>
  <root level="OFF"/>
</configuration>
