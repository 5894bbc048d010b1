<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>org.example</groupId>
    <artifactId>systems</artifactId>
    <version>1-SNAPSHOT</version>
  </parent>

  <artifactId>kafka</artifactId>

  <properties>
    <system.version>4.4.0</system.version>
  </properties>

  <dependencies>
    <dependency>
      <groupId>dev.ariadne</groupId>
      <artifactId>ariadne-sim-kafka</artifactId>
      <version>${ariadne.version}</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.apache.kafka</groupId>
      <artifactId>kafka_2.13</artifactId>
      <version>${system.version}</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <!-- Kafka depends on version 1.7, which would not find slf4j-simple 2. -->
      <groupId>org.slf4j</groupId>
      <artifactId>slf4j-api</artifactId>
      <version>2.0.17</version>
      <scope>test</scope>
    </dependency>
  </dependencies>
</project>
