<?xml version="1.0" encoding="UTF-8"?>
<!-- The launcher uses this build for a tour in a new clone. It compiles only the simulator and the classes of the command `tour`. -->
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

  <artifactId>ariadne-tour</artifactId>
  <name>Ariadne tour</name>

  <!-- This POM includes the project, and not the reverse, so that no other build or release contains it. -->
  <packaging>pom</packaging>
  <modules>
    <module>../..</module>
  </modules>

  <dependencies>
    <dependency>
      <groupId>dev.ariadne</groupId>
      <artifactId>ariadne-sim</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <groupId>info.picocli</groupId>
      <artifactId>picocli</artifactId>
    </dependency>
    <dependency>
      <groupId>org.junit.platform</groupId>
      <artifactId>junit-platform-launcher</artifactId>
    </dependency>
    <dependency>
      <groupId>org.junit.jupiter</groupId>
      <artifactId>junit-jupiter</artifactId>
      <scope>runtime</scope>
    </dependency>
    <dependency>
      <groupId>org.assertj</groupId>
      <artifactId>assertj-core</artifactId>
      <scope>runtime</scope>
    </dependency>
  </dependencies>

  <build>
    <resources>
      <resource>
        <directory>../../template</directory>
        <targetPath>dev/ariadne/scenarios/cli/template</targetPath>
        <includes>
          <include>pom.xml</include>
          <include>*.gradle.kts</include>
          <include>src/**</include>
        </includes>
      </resource>
    </resources>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-resources-plugin</artifactId>
        <executions>
          <execution>
            <goals>
              <goal>resources</goal>
            </goals>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-compiler-plugin</artifactId>
        <executions>
          <execution>
            <goals>
              <goal>compile</goal>
            </goals>
            <configuration>
              <!-- From these folders, javac compiles only the classes that the command refers to. -->
              <compileSourceRoots>
                <root>${project.basedir}/../src/main/java</root>
                <root>${project.basedir}/../../kvstore/cli/src/main/java</root>
                <root>${project.basedir}/../../raft/src/main/java</root>
              </compileSourceRoots>
              <includes>
                <include>**/TourCommand.java</include>
              </includes>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
