<?xml version="1.0" encoding="UTF-8"?>
<!-- The archive that runs Ariadne's command line without a checkout. -->
<assembly xmlns="http://maven.apache.org/ASSEMBLY/2.2.0"
          xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
          xsi:schemaLocation="http://maven.apache.org/ASSEMBLY/2.2.0 http://maven.apache.org/xsd/assembly-2.2.0.xsd">
  <id>archive</id>
  <formats>
    <format>tar.gz</format>
    <format>zip</format>
  </formats>
  <baseDirectory>ariadne-${project.version}</baseDirectory>
  <fileSets>
    <fileSet>
      <directory>src/archive/bin</directory>
      <outputDirectory>bin</outputDirectory>
      <fileMode>0755</fileMode>
    </fileSet>
    <fileSet>
      <directory>..</directory>
      <outputDirectory>/</outputDirectory>
      <includes>
        <include>LICENSE</include>
        <include>NOTICE</include>
      </includes>
      <fileMode>0644</fileMode>
    </fileSet>
    <fileSet>
      <directory>src/archive</directory>
      <outputDirectory>/</outputDirectory>
      <includes>
        <include>LIBRARIES.md</include>
      </includes>
      <fileMode>0644</fileMode>
    </fileSet>
  </fileSets>
  <dependencySets>
    <dependencySet>
      <outputDirectory>lib</outputDirectory>
      <scope>runtime</scope>
      <excludes>
        <!-- AssertJ needs these 9 MB only for soft assertions and assumptions. -->
        <exclude>net.bytebuddy:byte-buddy</exclude>
        <!-- The jar of ariadne-sim contains these modules. -->
        <exclude>dev.ariadne:ariadne-sim-computer</exclude>
        <exclude>dev.ariadne:ariadne-sim-testkit</exclude>
        <exclude>dev.ariadne:ariadne-sim-engine</exclude>
      </excludes>
      <fileMode>0644</fileMode>
    </dependencySet>
  </dependencySets>
</assembly>
