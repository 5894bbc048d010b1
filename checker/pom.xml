<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.ariadne</groupId>
    <artifactId>ariadne</artifactId>
    <version>0.9.0</version>
  </parent>

  <artifactId>ariadne-checker</artifactId>
  <name>Ariadne checker</name>
  <description>Checks recorded histories for linearizability and transaction isolation.</description>

  <properties>
    <module.name>dev.ariadne.checker</module.name>
    <skipTests>${tests.skip.sim}</skipTests>
    <top.directory>${project.basedir}/..</top.directory>
    <!-- Otherwise a second build would shade the jar that is already shaded. -->
    <maven.jar.forceCreation>true</maven.jar.forceCreation>
  </properties>

  <dependencies>
    <dependency>
      <groupId>org.clojure</groupId>
      <artifactId>clojure</artifactId>
    </dependency>
    <dependency>
      <!-- The jar contains a relocated copy, so users do not inherit Guava. -->
      <groupId>com.google.guava</groupId>
      <artifactId>guava</artifactId>
      <optional>true</optional>
    </dependency>
  </dependencies>

  <build>
    <testResources>
      <testResource>
        <directory>src/test/resources</directory>
      </testResource>
      <testResource>
        <!-- run by ClojureTest -->
        <directory>src/test/clojure</directory>
      </testResource>
    </testResources>
    <plugins>
      <plugin>
        <!-- Compiles the Clojure sources after the Java classes that they use. One JVM and a fixed order keep the build reproducible. -->
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-antrun-plugin</artifactId>
        <executions>
          <execution>
            <id>compile-clojure</id>
            <phase>compile</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <skip>${maven.main.skip}</skip>
              <target>
                <property name="classes" location="${project.build.outputDirectory}"/>
                <uptodate property="compiled" targetfile="${classes}/dev/ariadne/checker/knossos/facade__init.class">
                  <srcfiles dir="src/main"/>
                </uptodate>
                <sequential unless:set="compiled" xmlns:unless="ant:unless">
                  <!-- Clojure would load classes that are newer than their source instead of compiling them again. -->
                  <delete>
                    <fileset dir="${classes}/dev/ariadne/checker" includes="elle/,knossos/" excludes="knossos/Knossos*,**/package-info.class"/>
                  </delete>
                  <java classname="clojure.lang.Compile" fork="true" failonerror="true" logError="true"
                        output="${project.build.directory}/clojure.log">
                    <jvmarg line="-XX:TieredStopAtLevel=1 -XX:+UseSerialGC"/>
                    <sysproperty key="clojure.compile.path" file="${classes}"/>
                    <sysproperty key="clojure.compiler.direct-linking" value="true"/>
                    <sysproperty key="clojure.compile.warn-on-reflection" value="true"/>
                    <classpath>
                      <pathelement location="src/main/clojure"/>
                      <path refid="maven.compile.classpath"/>
                    </classpath>
                    <arg value="dev.ariadne.checker.elle.list-append"/>
                    <arg value="dev.ariadne.checker.elle.rw-register"/>
                    <arg value="dev.ariadne.checker.knossos.facade"/>
                  </java>
                </sequential>
              </target>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-shade-plugin</artifactId>
      </plugin>
    </plugins>
  </build>
</project>
