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

  <artifactId>ariadne-raft</artifactId>
  <name>Ariadne raft</name>
  <description>Raft with etcd-raft's Propose, Ready and Advance, a write-ahead log and a host that runs it over sockets.</description>

  <properties>
    <module.name>dev.ariadne.raft</module.name>
    <skipTests>${tests.skip.store}</skipTests>
  </properties>

  <dependencies>
    <dependency>
      <groupId>org.openjdk.jmh</groupId>
      <artifactId>jmh-core</artifactId>
      <scope>test</scope>
    </dependency>
    <!-- The baseline for the benchmarks. -->
    <dependency>
      <groupId>io.microraft</groupId>
      <artifactId>microraft</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-compiler-plugin</artifactId>
        <executions>
          <execution>
            <id>default-testCompile</id>
            <configuration>
              <annotationProcessorPaths combine.children="append">
                <path>
                  <groupId>org.openjdk.jmh</groupId>
                  <artifactId>jmh-generator-annprocess</artifactId>
                  <version>${jmh.version}</version>
                </path>
              </annotationProcessorPaths>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <!-- Publishes contract tests such as DiskContract. -->
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-jar-plugin</artifactId>
        <executions>
          <execution>
            <goals>
              <goal>test-jar</goal>
            </goals>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <!-- `-Dfuzz` runs no test of this module, but the tests of the scenarios use its contracts and helpers. -->
    <profile>
      <id>fuzz</id>
      <activation>
        <property>
          <name>fuzz</name>
        </property>
      </activation>
      <properties>
        <maven.test.skip>false</maven.test.skip>
        <skipTests>true</skipTests>
      </properties>
    </profile>
    <!-- `mvn -P mutation -pl raft test` runs mutation tests of the Raft core. -->
    <profile>
      <id>mutation</id>
      <!-- These settings of PIT are properties, so that -D can override them. -->
      <properties>
        <targetClasses>dev.ariadne.raft.core.*,dev.ariadne.raft.log.*,dev.ariadne.raft.membership.*</targetClasses>
        <threads>2</threads>
        <!-- A busy computer must not be mistaken for a mutant that loops forever. -->
        <timeoutConstant>15000</timeoutConstant>
      </properties>
      <build>
        <plugins>
          <!-- PIT runs the tests itself -->
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-surefire-plugin</artifactId>
            <configuration>
              <skip>true</skip>
            </configuration>
          </plugin>
          <plugin>
            <groupId>org.pitest</groupId>
            <artifactId>pitest-maven</artifactId>
            <version>1.30.2</version>
            <dependencies>
              <dependency>
                <groupId>org.pitest</groupId>
                <artifactId>pitest-junit5-plugin</artifactId>
                <version>1.2.3</version>
              </dependency>
            </dependencies>
            <configuration>
              <targetTests>
                <param>dev.ariadne.raft.core.*Test</param>
                <param>dev.ariadne.raft.log.*Test</param>
                <param>dev.ariadne.raft.membership.*Test</param>
                <param>dev.ariadne.raft.conformance.EtcdConformanceTest</param>
              </targetTests>
              <!-- Assertions that are always on need no tests of their own. -->
              <avoidCallsTo>
                <avoidCallsTo>com.google.common.base</avoidCallsTo>
              </avoidCallsTo>
              <!-- The JVMs that run the mutants do not inherit the Surefire configuration. -->
              <parseSurefireConfig>false</parseSurefireConfig>
              <jvmArgs>
                <value>-Xmx512m</value>
                <value>-XX:TieredStopAtLevel=1</value>
                <value>-Dariadne.top=${maven.multiModuleProjectDirectory}</value>
                <value>-Djqwik.database=target/jqwik-database</value>
                <value>-Djqwik.tries.default=200</value>
                <value>-Djqwik.reporting.onlyfailures=true</value>
              </jvmArgs>
              <timestampedReports>false</timestampedReports>
              <outputFormats>
                <param>HTML</param>
                <param>CSV</param>
                <param>XML</param>
              </outputFormats>
            </configuration>
            <executions>
              <execution>
                <id>mutants</id>
                <phase>test</phase>
                <goals>
                  <goal>mutationCoverage</goal>
                </goals>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <!-- Runs the benchmarks instead of the tests. Pass JMH's arguments in -Dbench; see docs/benchmarks.md. -->
    <profile>
      <id>bench</id>
      <properties>
        <bench/>
        <skipTests>true</skipTests>
      </properties>
      <build>
        <plugins>
          <plugin>
            <groupId>org.codehaus.mojo</groupId>
            <artifactId>exec-maven-plugin</artifactId>
            <!-- Newer versions need a newer Maven than this build requires. -->
            <version>3.6.4</version>
            <executions>
              <execution>
                <id>bench</id>
                <phase>test</phase>
                <goals>
                  <goal>exec</goal>
                </goals>
                <configuration>
                  <executable>java</executable>
                  <classpathScope>test</classpathScope>
                  <commandlineArgs>-cp %classpath org.openjdk.jmh.Main -prof gc -prof dev.ariadne.raft.bench.CpuProfiler ${bench}</commandlineArgs>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
