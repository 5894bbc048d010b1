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

  <artifactId>ariadne-sim-linux</artifactId>
  <name>Ariadne sim linux</name>
  <description>Runs unmodified Linux programs on simulated machines.</description>

  <properties>
    <module.name>dev.ariadne.sim.linux</module.name>
    <skipTests>${tests.skip.servers}</skipTests>
    <!-- All tests here are live. With several forks, Surefire filters the tests first, and starts no JVM if none is left. -->
    <tests.forks>2</tests.forks>
  </properties>

  <dependencies>
    <dependency>
      <groupId>dev.ariadne</groupId>
      <artifactId>ariadne-sim</artifactId>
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
