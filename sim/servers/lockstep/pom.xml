<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.ariadne</groupId>
    <artifactId>ariadne</artifactId>
    <version>0.9.0</version>
    <relativePath>../../../pom.xml</relativePath>
  </parent>

  <artifactId>ariadne-sim-lockstep</artifactId>
  <name>Ariadne sim lockstep</name>
  <description>Runs a real server process in lockstep with a simulation. The PostgreSQL and Redis modules use it as their fallback.</description>

  <properties>
    <module.name>dev.ariadne.sim.lockstep</module.name>
    <skipTests>${tests.skip.servers}</skipTests>
  </properties>

  <dependencies>
    <dependency>
      <groupId>dev.ariadne</groupId>
      <artifactId>ariadne-sim-linux</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <!-- This module does not use Guava, so users do not inherit it. -->
      <groupId>com.google.guava</groupId>
      <artifactId>guava</artifactId>
      <optional>true</optional>
    </dependency>
  </dependencies>
</project>
