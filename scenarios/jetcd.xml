<?xml version="1.0" encoding="UTF-8"?>
<!-- `mvn -f scenarios/jetcd.xml` fetches etcd's Java client for the benchmark of the store, into scenarios/target/jetcd. -->
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <groupId>dev.ariadne</groupId>
  <artifactId>ariadne-jetcd</artifactId>
  <version>1</version>
  <packaging>pom</packaging>

  <properties>
    <outputDirectory>${project.build.directory}/jetcd</outputDirectory>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.etcd</groupId>
      <artifactId>jetcd-core</artifactId>
      <version>0.8.5</version>
    </dependency>
    <dependency>
      <groupId>org.slf4j</groupId>
      <artifactId>slf4j-nop</artifactId>
      <version>2.0.17</version>
    </dependency>
  </dependencies>

  <build>
    <defaultGoal>org.apache.maven.plugins:maven-dependency-plugin:3.11.0:copy-dependencies</defaultGoal>
  </build>
</project>
