<?xml version="1.0" encoding="UTF-8"?>
<!-- A service and a test that runs it under faults. The test fails until you fix the bug in NoteServer. -->
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <groupId>org.example</groupId>
  <artifactId>notes</artifactId>
  <version>1-SNAPSHOT</version>

  <properties>
    <maven.compiler.release>17</maven.compiler.release>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
    <ariadne.version>0.9.0</ariadne.version>
    <!-- These options shorten the wait for a result. Ariadne's docs/troubleshooting.md#jvm-options explains them. -->
    <argLine>-XX:TieredStopAtLevel=1 -XX:ReservedCodeCacheSize=400m -XX:+UseParallelGC -XX:MetaspaceSize=256m</argLine>
  </properties>

  <dependencies>
    <dependency>
      <groupId>dev.ariadne</groupId>
      <artifactId>ariadne-sim</artifactId>
      <version>${ariadne.version}</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.junit.jupiter</groupId>
      <artifactId>junit-jupiter</artifactId>
      <version>5.14.5</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.assertj</groupId>
      <artifactId>assertj-core</artifactId>
      <version>3.27.7</version>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <artifactId>maven-compiler-plugin</artifactId>
        <version>3.16.0</version>
      </plugin>
      <plugin>
        <artifactId>maven-surefire-plugin</artifactId>
        <version>3.6.1</version>
        <executions>
          <execution>
            <id>default-test</id>
            <configuration>
              <!-- The agent cannot be in the property argLine, because @{argLine} would not resolve its path. -->
              <argLine>@{argLine} "-javaagent:${settings.localRepository}/dev/ariadne/ariadne-sim-agent/${ariadne.version}/ariadne-sim-agent-${ariadne.version}.jar"</argLine>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
