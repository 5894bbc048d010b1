<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.ariadne</groupId>
    <artifactId>ariadne</artifactId>
    <version>0.9.0</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>

  <artifactId>ariadne-sim-agent</artifactId>
  <name>Ariadne sim agent</name>
  <description>The Java agent that redirects the JDK's threads, clocks, sockets and files to the simulator.</description>

  <properties>
    <module.name>dev.ariadne.sim.agent</module.name>
    <skipTests>${tests.skip.sim}</skipTests>
    <top.directory>${project.basedir}/../..</top.directory>
    <!-- Otherwise a second build would shade the jar that is already shaded. -->
    <maven.jar.forceCreation>true</maven.jar.forceCreation>
  </properties>

  <dependencies>
    <dependency>
      <!-- The jar contains a relocated copy, so users do not inherit Guava. -->
      <groupId>com.google.guava</groupId>
      <artifactId>guava</artifactId>
      <optional>true</optional>
    </dependency>
    <dependency>
      <!--
        The jar uses only its relocated copy of ASM. Users still inherit the plain library, because existing tests compile against it.
        Declare it here and never in ariadne-sim: Maven prefers the nearest declaration, so a program's own version usually wins.
      -->
      <groupId>org.ow2.asm</groupId>
      <artifactId>asm</artifactId>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-compiler-plugin</artifactId>
        <configuration>
          <!-- The release option forbids internal packages of java.base, so this module uses source and target instead. -->
          <release combine.self="override"/>
          <!-- The newer API ignores -XDignore.symbol.file. -->
          <forceLegacyJavacApi>true</forceLegacyJavacApi>
          <compilerArgs combine.children="append">
            <arg>--add-exports=java.base/jdk.internal.misc=ALL-UNNAMED</arg>
            <arg>--add-exports=java.base/jdk.internal.access=ALL-UNNAMED</arg>
            <arg>--add-exports=java.base/sun.nio.ch=ALL-UNNAMED</arg>
            <!-- Suppresses the warning that sun.nio.ch is an internal API. -->
            <arg>-XDignore.symbol.file</arg>
            <!-- Concatenate strings without invokedynamic, because linking the call site would run intercepted code. -->
            <arg>-XDstringConcat=inline</arg>
          </compilerArgs>
        </configuration>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-jar-plugin</artifactId>
        <configuration>
          <archive>
            <manifestEntries>
              <Premain-Class>dev.ariadne.sim.agent.install.AgentMain</Premain-Class>
              <Agent-Class>dev.ariadne.sim.agent.install.AgentMain</Agent-Class>
              <Can-Retransform-Classes>true</Can-Retransform-Classes>
            </manifestEntries>
          </archive>
        </configuration>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-shade-plugin</artifactId>
        <executions>
          <execution>
            <id>relocate</id>
            <configuration>
              <artifactSet>
                <includes combine.children="append">
                  <include>org.ow2.asm:*</include>
                </includes>
              </artifactSet>
              <filters combine.children="append">
                <filter>
                  <!-- Keeps all of ASM, because ariadne-sim shares this copy. -->
                  <artifact>org.ow2.asm:*</artifact>
                  <includes>
                    <include>org/objectweb/asm/**</include>
                  </includes>
                </filter>
              </filters>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <id>release</id>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-javadoc-plugin</artifactId>
            <configuration>
              <additionalOptions combine.children="append">
                <option>--add-exports=java.base/jdk.internal.misc=ALL-UNNAMED</option>
                <option>--add-exports=java.base/jdk.internal.access=ALL-UNNAMED</option>
                <option>--add-exports=java.base/sun.nio.ch=ALL-UNNAMED</option>
              </additionalOptions>
            </configuration>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
