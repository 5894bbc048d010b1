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

  <artifactId>ariadne-sim-histories</artifactId>
  <name>Ariadne sim histories</name>
  <description>A workload that records a history in the simulator, and checks it for linearizability.</description>

  <properties>
    <module.name>dev.ariadne.sim.histories</module.name>
    <skipTests>${tests.skip.servers}</skipTests>
  </properties>

  <dependencies>
    <dependency>
      <groupId>dev.ariadne</groupId>
      <artifactId>ariadne-sim</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <groupId>dev.ariadne</groupId>
      <artifactId>ariadne-checker</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <!-- Users of the simulator depend on this module, and must not inherit Guava. -->
      <groupId>com.google.guava</groupId>
      <artifactId>guava</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.junit.platform</groupId>
      <artifactId>junit-platform-launcher</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>
</project>
