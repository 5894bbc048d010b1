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

  <artifactId>ariadne-kvstore-cli</artifactId>
  <name>Ariadne kvstore cli</name>
  <description>The command line of the key-value store: node, backup, restore, wal and snapshot.</description>

  <properties>
    <module.name>dev.ariadne.kvstore.cli</module.name>
    <skipTests>${tests.skip.store}</skipTests>
  </properties>

  <dependencies>
    <dependency>
      <groupId>dev.ariadne</groupId>
      <artifactId>ariadne-kvstore</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <groupId>info.picocli</groupId>
      <artifactId>picocli</artifactId>
    </dependency>
    <dependency>
      <groupId>org.slf4j</groupId>
      <artifactId>slf4j-simple</artifactId>
      <scope>runtime</scope>
    </dependency>
    <dependency>
      <!-- Keeps this inherited library out of the store's archive. -->
      <groupId>commons-io</groupId>
      <artifactId>commons-io</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-enforcer-plugin</artifactId>
        <executions>
          <execution>
            <id>production-only</id>
            <phase>validate</phase>
            <goals>
              <goal>enforce</goal>
            </goals>
            <configuration>
              <rules>
                <bannedDependencies>
                  <message>A production node must not depend on the simulator, the checker or Clojure.</message>
                  <excludes>
                    <exclude>dev.ariadne</exclude>
                    <exclude>org.clojure</exclude>
                  </excludes>
                  <includes>
                    <include>dev.ariadne:ariadne-raft</include>
                    <include>dev.ariadne:ariadne-kvstore</include>
                  </includes>
                </bannedDependencies>
              </rules>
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
            <artifactId>maven-assembly-plugin</artifactId>
            <version>3.8.0</version>
            <configuration>
              <finalName>ariadne-store-${project.version}</finalName>
              <appendAssemblyId>false</appendAssemblyId>
              <!-- The archive is not a Maven artifact. -->
              <attach>false</attach>
              <descriptors>
                <descriptor>src/archive/archive.xml</descriptor>
              </descriptors>
            </configuration>
            <executions>
              <execution>
                <id>archive</id>
                <phase>package</phase>
                <goals>
                  <goal>single</goal>
                </goals>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
