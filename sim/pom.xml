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

  <artifactId>ariadne-sim</artifactId>
  <name>Ariadne sim</name>
  <description>Runs unmodified JVM programs on simulated machines in a JUnit test. One seed decides the thread schedule and the network, disk and crash faults.</description>

  <properties>
    <module.name>dev.ariadne.sim</module.name>
    <skipTests>${tests.skip.sim}</skipTests>
    <tests.forks>${tests.forks.large}</tests.forks>
    <top.directory>${project.basedir}/..</top.directory>
    <!-- Otherwise a second build would shade the jar that is already shaded. -->
    <maven.jar.forceCreation>true</maven.jar.forceCreation>
  </properties>

  <dependencies>
    <dependency>
      <groupId>dev.ariadne</groupId>
      <artifactId>ariadne-sim-agent</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <groupId>dev.ariadne</groupId>
      <artifactId>ariadne-host</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <!-- The jar contains a relocated copy, so users do not inherit Guava. -->
      <groupId>com.google.guava</groupId>
      <artifactId>guava</artifactId>
      <optional>true</optional>
    </dependency>
    <dependency>
      <!-- Only the package junit needs this. Users of that package already depend on JUnit. -->
      <groupId>org.junit.jupiter</groupId>
      <artifactId>junit-jupiter-api</artifactId>
      <scope>provided</scope>
      <optional>true</optional>
    </dependency>
    <dependency>
      <!-- The package junit runs each seed through the launcher, which build tools and IDEs provide. -->
      <groupId>org.junit.platform</groupId>
      <artifactId>junit-platform-launcher</artifactId>
      <scope>provided</scope>
      <optional>true</optional>
    </dependency>
    <dependency>
      <!-- Only @SimProperty needs these two. Users of that annotation already depend on jqwik. -->
      <groupId>net.jqwik</groupId>
      <artifactId>jqwik-api</artifactId>
      <version>${jqwik.version}</version>
      <scope>provided</scope>
      <optional>true</optional>
    </dependency>
    <dependency>
      <groupId>net.jqwik</groupId>
      <artifactId>jqwik-engine</artifactId>
      <version>${jqwik.version}</version>
      <scope>provided</scope>
      <optional>true</optional>
    </dependency>
    <dependency>
      <!-- Logging libraries for the programs that tests run on machines. -->
      <groupId>ch.qos.logback</groupId>
      <artifactId>logback-classic</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.apache.logging.log4j</groupId>
      <artifactId>log4j-core</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <!-- Programs in the tests call this SDK. The simulator does not depend on it. -->
      <groupId>com.antithesis</groupId>
      <artifactId>sdk</artifactId>
      <version>${antithesis.version}</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <!-- The SDK's methods take Jackson's objects, but it declares Jackson only for run time. -->
      <groupId>com.fasterxml.jackson.core</groupId>
      <artifactId>jackson-databind</artifactId>
      <version>${jackson.version}</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <!-- Checks the JSON results of a batch against their documented schema. -->
      <groupId>com.networknt</groupId>
      <artifactId>json-schema-validator</artifactId>
      <version>${json-schema-validator.version}</version>
      <scope>test</scope>
      <exclusions>
        <exclusion>
          <groupId>com.fasterxml.jackson.dataformat</groupId>
          <artifactId>jackson-dataformat-yaml</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-compiler-plugin</artifactId>
        <executions>
          <execution>
            <id>default-compile</id>
            <configuration>
              <compilerArgs combine.children="append">
                <!-- Otherwise each JVM would generate classes for the string concatenations before its first result. -->
                <arg>-XDstringConcat=inline</arg>
              </compilerArgs>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>build-helper-maven-plugin</artifactId>
        <executions>
          <execution>
            <goals>
              <goal>add-test-source</goal>
            </goals>
            <configuration>
              <sources>
                <source>tests/shared/java</source>
              </sources>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-shade-plugin</artifactId>
        <executions>
          <execution>
            <id>relocate</id>
            <configuration>
              <artifactSet>
                <includes combine.children="append">
                  <include>dev.ariadne:ariadne-sim-computer</include>
                  <include>dev.ariadne:ariadne-sim-testkit</include>
                  <include>dev.ariadne:ariadne-sim-engine</include>
                </includes>
              </artifactSet>
              <filters combine.children="append">
                <filter>
                  <!-- Keeps the classes that only users refer to. -->
                  <artifact>dev.ariadne:ariadne-sim-*</artifact>
                  <includes>
                    <include>dev/ariadne/**</include>
                  </includes>
                </filter>
              </filters>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <!-- The jar contains the inner modules, so users must not inherit them. This profile is active only in a clone. -->
      <id>inner-modules</id>
      <activation>
        <file>
          <exists>${basedir}/engine/pom.xml</exists>
        </file>
      </activation>
      <dependencies>
        <dependency>
          <groupId>dev.ariadne</groupId>
          <artifactId>ariadne-sim-engine</artifactId>
          <version>${project.version}</version>
        </dependency>
      </dependencies>
    </profile>
    <profile>
      <!-- The jars of sources and documentation include the inner modules too. -->
      <id>release</id>
      <properties>
        <api.includes>src/main/java/ computer/src/main/java/ testkit/src/main/java/ engine/src/main/java/</api.includes>
      </properties>
      <build>
        <plugins>
          <plugin>
            <groupId>org.codehaus.mojo</groupId>
            <artifactId>build-helper-maven-plugin</artifactId>
            <executions>
              <execution>
                <id>inner-sources</id>
                <phase>prepare-package</phase>
                <goals>
                  <goal>add-source</goal>
                </goals>
                <configuration>
                  <sources>
                    <source>computer/src/main/java</source>
                    <source>testkit/src/main/java</source>
                    <source>engine/src/main/java</source>
                  </sources>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
