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

  <artifactId>ariadne-sim-spring</artifactId>
  <name>Ariadne sim Spring</name>
  <description>Connects the context of a Spring Boot test to simulated PostgreSQL, MySQL, MongoDB, Redis and Kafka servers.</description>

  <properties>
    <module.name>dev.ariadne.spring</module.name>
    <spring.version>7.0.5</spring.version>
  </properties>

  <dependencies>
    <dependency>
      <groupId>dev.ariadne</groupId>
      <artifactId>ariadne-sim-kafka</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <groupId>dev.ariadne</groupId>
      <artifactId>ariadne-sim-postgres</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <groupId>dev.ariadne</groupId>
      <artifactId>ariadne-sim-redis</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <groupId>dev.ariadne</groupId>
      <artifactId>ariadne-sim-mysql</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <groupId>dev.ariadne</groupId>
      <artifactId>ariadne-sim-mongodb</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <!-- Users choose their own version. -->
      <groupId>org.springframework</groupId>
      <artifactId>spring-context</artifactId>
      <version>${spring.version}</version>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>org.springframework</groupId>
      <artifactId>spring-test</artifactId>
      <version>${spring.version}</version>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <!-- The parent declares Guava, but users of this module must not inherit it. -->
      <groupId>com.google.guava</groupId>
      <artifactId>guava</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>
</project>
