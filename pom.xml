<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd"
         child.project.url.inherit.append.path="false">
  <modelVersion>4.0.0</modelVersion>

  <groupId>dev.ariadne</groupId>
  <artifactId>ariadne</artifactId>
  <version>0.9.0</version>
  <packaging>pom</packaging>

  <name>Ariadne</name>
  <description>Deterministic simulation and testing for distributed systems on the JVM, with a Raft library, a replicated key-value store and a linearizability checker.</description>
  <licenses>
    <license>
      <name>Apache-2.0</name>
      <url>https://www.apache.org/licenses/LICENSE-2.0</url>
    </license>
  </licenses>
  <inceptionYear>2026</inceptionYear>
  <developers>
    <developer>
      <name>The maintainers of Ariadne</name>
    </developer>
  </developers>
  <url>${repository.url}</url>
  <scm child.scm.url.inherit.append.path="false" child.scm.connection.inherit.append.path="false"
       child.scm.developerConnection.inherit.append.path="false">
    <url>${repository.url}</url>
    <connection>scm:git:${repository.url}</connection>
    <developerConnection>scm:git:${repository.url}</developerConnection>
  </scm>

  <!-- The modules that the scenarios depend on. The profile `all-modules` lists the others. -->
  <modules>
    <module>raft</module>
    <module>kvstore</module>
    <module>kvstore/cli</module>
    <module>sim/host</module>
    <module>sim/host/runtime</module>
    <module>sim/agent</module>
    <module>sim/computer</module>
    <module>sim/testkit</module>
    <module>sim/engine</module>
    <module>sim</module>
    <module>checker</module>
    <module>sim/histories</module>
    <module>sim/linux</module>
  </modules>

  <properties>
    <!-- The https address of the public repository. A release needs it; see .ci/release/README.md. -->
    <repository.url></repository.url>

    <maven.compiler.source>17</maven.compiler.source>
    <maven.compiler.target>17</maven.compiler.target>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
    <project.build.outputTimestamp>2026-01-01T00:00:00Z</project.build.outputTimestamp>
    <tests.run/>
    <tests.area>all</tests.area>
    <tests.left.out>live,nightly</tests.left.out>
    <!-- Whether tests tagged `sampled` run all of their cases, or only a sample. -->
    <tests.full>false</tests.full>
    <!-- Print only failures and totals. The output of each class goes to target/surefire-reports/CLASS-output.txt. -->
    <maven.test.redirectTestOutputToFile>true</maven.test.redirectTestOutputToFile>
    <tests.quiet>true</tests.quiet>
    <!-- Each further JVM loads JUnit, installs the agent and warms up again. Most modules run in parallel with others instead. -->
    <tests.forks>1</tests.forks>
    <!-- The JVMs of `sim` and `scenarios`. With 2, the build ends sooner on an idle computer, but takes more CPU time. -->
    <tests.forks.large>1</tests.forks.large>
    <!-- .ci/run tests one area at a time. These properties skip the tests of the modules that another area depends on. -->
    <tests.skip.sim>false</tests.skip.sim>
    <tests.skip.servers>false</tests.skip.servers>
    <tests.skip.store>false</tests.skip.store>

    <antithesis.version>1.4.4</antithesis.version>
    <archunit.version>1.5.0</archunit.version>
    <asm.version>9.11.1</asm.version>
    <assertj.version>3.27.7</assertj.version>
    <clojure.version>1.12.7</clojure.version>
    <commons-compress.version>1.28.0</commons-compress.version>
    <commons-io.version>2.22.0</commons-io.version>
    <errorprone.version>2.42.0</errorprone.version> <!-- Later versions need JDK 21. -->
    <gson.version>2.14.0</gson.version>
    <guava.version>33.8.0-jre</guava.version>
    <hdrhistogram.version>2.2.2</hdrhistogram.version>
    <jackson.version>2.23.0</jackson.version>
    <jetbrains-annotations.version>26.0.2</jetbrains-annotations.version>
    <jgroups-raft.version>1.1.4.Final</jgroups-raft.version> <!-- The documented seeds and bugs depend on this version. -->
    <jmh.version>1.37</jmh.version>
    <jqwik.version>1.9.3</jqwik.version> <!-- Later versions have different terms of use. -->
    <json-schema-validator.version>1.5.9</json-schema-validator.version>
    <jspecify.version>1.0.1</jspecify.version>
    <junit.version>5.14.5</junit.version> <!-- The simulator must work in projects that use JUnit 5. -->
    <microraft.version>0.7</microraft.version> <!-- The documented seeds and bugs depend on this version. -->
    <netty.version>4.2.22.Final</netty.version>
    <nullaway.version>0.14.4</nullaway.version>
    <palantir.version>2.103.0</palantir.version>
    <pcollections.version>5.0.0</pcollections.version>
    <picocli.version>4.7.7</picocli.version>
    <prometheus.version>1.10.0</prometheus.version>
    <logback.version>1.6.8</logback.version>
    <log4j.version>2.26.1</log4j.version>
    <slf4j.version>2.0.20</slf4j.version>
    <snakeyaml.version>2.7</snakeyaml.version>

    <!-- Recorded histories with known verdicts. Tests that read them are skipped if the directory is absent. -->
    <checker.histories>${maven.multiModuleProjectDirectory}/../shared/data/histories</checker.histories>
  </properties>

  <dependencyManagement>
    <dependencies>
      <dependency>
        <groupId>org.junit</groupId>
        <artifactId>junit-bom</artifactId>
        <version>${junit.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <dependency>
        <groupId>com.google.code.gson</groupId>
        <artifactId>gson</artifactId>
        <version>${gson.version}</version>
      </dependency>
      <dependency>
        <groupId>com.google.guava</groupId>
        <artifactId>guava</artifactId>
        <version>${guava.version}</version>
      </dependency>
      <dependency>
        <groupId>commons-io</groupId>
        <artifactId>commons-io</artifactId>
        <version>${commons-io.version}</version>
      </dependency>
      <dependency>
        <groupId>org.jspecify</groupId>
        <artifactId>jspecify</artifactId>
        <version>${jspecify.version}</version>
      </dependency>
      <dependency>
        <groupId>org.jetbrains</groupId>
        <artifactId>annotations</artifactId>
        <version>${jetbrains-annotations.version}</version>
      </dependency>
      <dependency>
        <groupId>org.ow2.asm</groupId>
        <artifactId>asm</artifactId>
        <version>${asm.version}</version>
      </dependency>
      <dependency>
        <groupId>org.pcollections</groupId>
        <artifactId>pcollections</artifactId>
        <version>${pcollections.version}</version>
      </dependency>
      <dependency>
        <groupId>io.prometheus</groupId>
        <artifactId>prometheus-metrics-core</artifactId>
        <version>${prometheus.version}</version>
      </dependency>
      <dependency>
        <groupId>io.prometheus</groupId>
        <artifactId>prometheus-metrics-exposition-textformats</artifactId>
        <version>${prometheus.version}</version>
      </dependency>
      <dependency>
        <groupId>org.slf4j</groupId>
        <artifactId>slf4j-api</artifactId>
        <version>${slf4j.version}</version>
      </dependency>
      <dependency>
        <groupId>org.slf4j</groupId>
        <artifactId>slf4j-simple</artifactId>
        <version>${slf4j.version}</version>
      </dependency>
      <dependency>
        <groupId>ch.qos.logback</groupId>
        <artifactId>logback-classic</artifactId>
        <version>${logback.version}</version>
      </dependency>
      <dependency>
        <groupId>org.apache.logging.log4j</groupId>
        <artifactId>log4j-core</artifactId>
        <version>${log4j.version}</version>
      </dependency>
      <dependency>
        <groupId>io.netty</groupId>
        <artifactId>netty-codec-http</artifactId>
        <version>${netty.version}</version>
      </dependency>
      <dependency>
        <groupId>io.netty</groupId>
        <artifactId>netty-transport-classes-io_uring</artifactId>
        <version>${netty.version}</version>
      </dependency>
      <dependency>
        <groupId>org.hdrhistogram</groupId>
        <artifactId>HdrHistogram</artifactId>
        <version>${hdrhistogram.version}</version>
      </dependency>
      <dependency>
        <groupId>org.clojure</groupId>
        <artifactId>clojure</artifactId>
        <version>${clojure.version}</version>
      </dependency>
      <dependency>
        <groupId>info.picocli</groupId>
        <artifactId>picocli</artifactId>
        <version>${picocli.version}</version>
      </dependency>
      <dependency>
        <groupId>net.jqwik</groupId>
        <artifactId>jqwik</artifactId>
        <version>${jqwik.version}</version>
        <scope>test</scope>
      </dependency>
      <dependency>
        <groupId>org.assertj</groupId>
        <artifactId>assertj-core</artifactId>
        <version>${assertj.version}</version>
        <scope>test</scope>
      </dependency>
      <dependency>
        <groupId>org.openjdk.jmh</groupId>
        <artifactId>jmh-core</artifactId>
        <version>${jmh.version}</version>
      </dependency>
      <dependency>
        <groupId>io.microraft</groupId>
        <artifactId>microraft</artifactId>
        <version>${microraft.version}</version>
        <exclusions>
          <!-- a plugin of its build -->
          <exclusion>
            <groupId>net.ju-n.maven.plugins</groupId>
            <artifactId>checksum-maven-plugin</artifactId>
          </exclusion>
        </exclusions>
      </dependency>
      <dependency>
        <groupId>org.jgroups</groupId>
        <artifactId>jgroups-raft</artifactId>
        <version>${jgroups-raft.version}</version>
      </dependency>
      <dependency>
        <groupId>com.tngtech.archunit</groupId>
        <artifactId>archunit-junit5</artifactId>
        <version>${archunit.version}</version>
        <scope>test</scope>
      </dependency>
    </dependencies>
  </dependencyManagement>

  <dependencies>
    <dependency>
      <groupId>org.jspecify</groupId>
      <artifactId>jspecify</artifactId>
    </dependency>
    <dependency>
      <!-- ApiStatus.Internal has no elements and is not retained at run time, so users need this library neither to compile nor to run. -->
      <groupId>org.jetbrains</groupId>
      <artifactId>annotations</artifactId>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>com.google.guava</groupId>
      <artifactId>guava</artifactId>
    </dependency>
    <dependency>
      <!-- The modules that run the plain classes of the simulator or the checker need Gson and Commons IO. Their jars contain relocated copies, so users inherit neither. -->
      <groupId>com.google.code.gson</groupId>
      <artifactId>gson</artifactId>
      <optional>true</optional>
    </dependency>
    <dependency>
      <groupId>commons-io</groupId>
      <artifactId>commons-io</artifactId>
      <optional>true</optional>
    </dependency>
    <dependency>
      <groupId>org.junit.jupiter</groupId>
      <artifactId>junit-jupiter</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>net.jqwik</groupId>
      <artifactId>jqwik</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.assertj</groupId>
      <artifactId>assertj-core</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <pluginManagement>
      <plugins>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-antrun-plugin</artifactId>
          <version>3.2.0</version>
        </plugin>
        <plugin>
          <groupId>org.codehaus.mojo</groupId>
          <artifactId>build-helper-maven-plugin</artifactId>
          <version>3.6.2</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-clean-plugin</artifactId>
          <version>3.5.0</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-resources-plugin</artifactId>
          <version>3.5.0</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-jar-plugin</artifactId>
          <version>3.5.1</version>
          <configuration>
            <archive>
              <manifestEntries>
                <Automatic-Module-Name>${module.name}</Automatic-Module-Name>
              </manifestEntries>
            </archive>
          </configuration>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-install-plugin</artifactId>
          <version>3.2.0</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-deploy-plugin</artifactId>
          <version>3.2.0</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-dependency-plugin</artifactId>
          <version>3.11.0</version>
        </plugin>
        <plugin>
          <!-- The simulator and the checker share a class path with the programs under test, so their jars contain relocated copies of their libraries. -->
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-shade-plugin</artifactId>
          <version>3.6.2</version>
          <executions>
            <execution>
              <id>relocate</id>
              <phase>package</phase>
              <goals>
                <goal>shade</goal>
              </goals>
              <configuration>
                <!-- A reduced POM would still inherit Guava from this parent. The modules declare Guava as optional instead. -->
                <createDependencyReducedPom>false</createDependencyReducedPom>
                <minimizeJar>true</minimizeJar>
                <artifactSet>
                  <includes>
                    <include>com.google.code.gson:gson</include>
                    <include>com.google.guava:guava</include>
                    <include>com.google.guava:failureaccess</include>
                    <include>commons-io:commons-io</include>
                  </includes>
                </artifactSet>
                <relocations>
                  <relocation>
                    <pattern>com.google.common</pattern>
                    <shadedPattern>${module.name}.shaded.guava</shadedPattern>
                  </relocation>
                  <relocation>
                    <pattern>com.google.gson</pattern>
                    <shadedPattern>${module.name}.shaded.gson</shadedPattern>
                  </relocation>
                  <relocation>
                    <pattern>org.apache.commons.io</pattern>
                    <shadedPattern>${module.name}.shaded.commonsio</shadedPattern>
                  </relocation>
                  <relocation>
                    <pattern>org.objectweb.asm</pattern>
                    <shadedPattern>dev.ariadne.sim.agent.shaded.asm</shadedPattern>
                  </relocation>
                </relocations>
                <filters>
                  <filter>
                    <artifact>com.google.*:*</artifact>
                    <excludes>
                      <exclude>META-INF/**</exclude>
                      <exclude>**/package-info.class</exclude>
                    </excludes>
                  </filter>
                  <filter>
                    <artifact>commons-io:*</artifact>
                    <excludes>
                      <exclude>META-INF/**</exclude>
                      <exclude>**/package-info.class</exclude>
                    </excludes>
                  </filter>
                </filters>
                <transformers>
                  <transformer implementation="org.apache.maven.plugins.shade.resource.IncludeResourceTransformer">
                    <resource>META-INF/NOTICE</resource>
                    <file>${top.directory}/NOTICE</file>
                  </transformer>
                  <transformer implementation="org.apache.maven.plugins.shade.resource.IncludeResourceTransformer">
                    <resource>META-INF/LICENSE</resource>
                    <file>${top.directory}/LICENSE</file>
                  </transformer>
                </transformers>
              </configuration>
            </execution>
          </executions>
        </plugin>
      </plugins>
    </pluginManagement>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-enforcer-plugin</artifactId>
        <version>3.7.0</version>
        <executions>
          <execution>
            <id>rules</id>
            <phase>validate</phase>
            <goals>
              <goal>enforce</goal>
            </goals>
            <configuration>
              <rules>
                <requireJavaVersion>
                  <version>[17,)</version>
                </requireJavaVersion>
                <bannedDependencies>
                  <excludes>
                    <!-- Later versions have different terms of use. -->
                    <exclude>net.jqwik:*:[1.10,)</exclude>
                  </excludes>
                </bannedDependencies>
              </rules>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>com.diffplug.spotless</groupId>
        <artifactId>spotless-maven-plugin</artifactId>
        <version>3.11.0</version>
        <configuration>
          <java>
            <includes>
              <include>src/*/java/**/*.java</include>
              <!-- These projects have their own builds. The paths match only in the top-level module. -->
              <include>.ci/*/*.java</include>
              <include>template/src/**/*.java</include>
              <include>scenarios/examples/*/src/**/*.java</include>
              <include>scenarios/incidents/src/**/*.java</include>
              <include>scenarios/shipped-bugs/src/**/*.java</include>
              <include>scenarios/systems/*/src/**/*.java</include>
              <include>sim/tests/compatibility/**/src/**/*.java</include>
              <include>sim/tests/conformance/src/**/*.java</include>
              <include>sim/tests/jupiter/**/*.java</include>
              <include>sim/tests/shared/**/*.java</include>
            </includes>
            <palantirJavaFormat>
              <version>${palantir.version}</version>
            </palantirJavaFormat>
          </java>
        </configuration>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-compiler-plugin</artifactId>
        <version>3.16.0</version>
        <configuration>
          <release>${maven.compiler.source}</release>
        </configuration>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-surefire-plugin</artifactId>
        <version>3.6.1</version>
        <configuration>
          <trimStackTrace>false</trimStackTrace>
          <forkCount>${tests.forks}</forkCount>
          <groups>${tests.run}</groups>
          <excludedGroups>${tests.left.out}</excludedGroups>
          <runOrder>alphabetical</runOrder>
          <!-- Omits the two lines per test class. -->
          <statelessTestsetInfoReporter implementation="org.apache.maven.plugin.surefire.extensions.SurefireStatelessTestsetInfoReporter">
            <disable>${tests.quiet}</disable>
          </statelessTestsetInfoReporter>
          <!--
            Test JVMs exit before the optimizing compiler would pay off. Huge pages save CPU time, but only Linux has the option.
            Simulated programs call TraceHooks on every line, and inlining those calls triples the time that the JVM spends compiling.
          -->
          <argLine>-XX:TieredStopAtLevel=1 -XX:ReservedCodeCacheSize=240m -XX:+UseSerialGC -XX:MetaspaceSize=256m -XX:InitialRAMPercentage=5 -XX:+IgnoreUnrecognizedVMOptions -XX:+UseTransparentHugePages -Xlog:pagesize=off -XX:CompileCommand=quiet -XX:CompileCommand=dontinline,dev.ariadne.sim.hook.TraceHooks::*</argLine>
          <properties>
            <configurationParameters>
              jqwik.tries.default = 200
              jqwik.reporting.onlyfailures = true
            </configurationParameters>
          </properties>
          <systemPropertyVariables>
            <jqwik.database>target/jqwik-database-${surefire.forkNumber}</jqwik.database>
            <slf4j.internal.verbosity>ERROR</slf4j.internal.verbosity>
            <picocli.ansi>false</picocli.ansi>
            <checker.histories>${checker.histories}</checker.histories>
            <tests.full>${tests.full}</tests.full>
            <!-- The base of relative paths that a user passes to a test. -->
            <ariadne.top>${maven.multiModuleProjectDirectory}</ariadne.top>
          </systemPropertyVariables>
        </configuration>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <id>all-modules</id>
      <activation>
        <property>
          <name>!fuzz</name>
        </property>
      </activation>
      <modules>
        <module>bom</module>
        <module>sim/integrations/maven</module>
        <module>sim/servers/kafka</module>
        <module>sim/servers/lockstep</module>
        <module>sim/servers/postgres</module>
        <module>sim/servers/redis</module>
        <module>sim/servers/mysql</module>
        <module>sim/servers/mongodb</module>
        <module>sim/integrations/containers</module>
        <module>sim/integrations/spring</module>
        <module>sim/integrations/requests</module>
        <!-- These modules come last, so that the summary of the scenarios is near the end of the build. -->
        <module>scenarios</module>
        <module>scenarios/lab</module>
      </modules>
    </profile>
    <profile>
      <!-- `-Dfuzz` runs only the seeded scenarios. The profile of the same name in scenarios/pom.xml selects them. -->
      <id>fuzz</id>
      <activation>
        <property>
          <name>fuzz</name>
        </property>
      </activation>
      <modules>
        <module>scenarios</module>
      </modules>
      <properties>
        <maven.test.skip>true</maven.test.skip>
      </properties>
    </profile>
    <profile>
      <!--
        Maven would skip the seeded scenarios after a failed test in a module that they depend on. If `mvn test` includes this module and the
        scenarios, those modules therefore defer their failures, and the profile of the same name in scenarios/pom.xml reports them after the
        summary. Any other module may finish later than the scenarios, so it fails by itself, and .mvn/maven.config lets the build continue.
      -->
      <id>fail-after-summary</id>
      <activation>
        <property>
          <name>!maven.test.failure.ignore</name>
        </property>
      </activation>
      <build>
        <plugins>
          <plugin>
            <groupId>org.codehaus.mojo</groupId>
            <artifactId>build-helper-maven-plugin</artifactId>
            <executions>
              <execution>
                <id>defer-test-failures</id>
                <phase>process-test-classes</phase>
                <goals>
                  <goal>regex-properties</goal>
                </goals>
                <configuration>
                  <regexPropertySettings>
                    <setting>
                      <name>maven.test.failure.ignore</name>
                      <!-- The second alternative yields false in any other build. Without a match, the plugin would log the long value twice. -->
                      <value>true false ${project.artifactId} ${session.goals} ${session.projects}.</value>
                      <regex>^(true) false ariadne-(?:raft|kvstore|kvstore-cli|host|host-runtime|sim-agent|sim-computer|sim-testkit|sim-engine|sim|checker|sim-histories|sim-linux|scenarios) \[(?:clean, )?test\] .*dev.ariadne:ariadne:.*:ariadne-scenarios:.*|^true (false) .*</regex>
                      <replacement>$1$2</replacement>
                    </setting>
                  </regexPropertySettings>
                </configuration>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-antrun-plugin</artifactId>
            <executions>
              <execution>
                <id>record-start-of-tests</id>
                <inherited>false</inherited>
                <phase>test</phase>
                <goals>
                  <goal>run</goal>
                </goals>
                <configuration>
                  <!-- Ant writes a file with this name, which the concurrent builds of CI must not share. -->
                  <target name="start-${tests.area}">
                    <echo file="${project.build.directory}/tests-started" message="Reports that are older than this file belong to earlier builds."/>
                  </target>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <!-- `-Dlint` runs the formatter and the linters, which make compilation four times slower. -->
      <id>lint</id>
      <activation>
        <property>
          <name>lint</name>
        </property>
      </activation>
      <build>
        <plugins>
          <plugin>
            <groupId>com.diffplug.spotless</groupId>
            <artifactId>spotless-maven-plugin</artifactId>
            <executions>
              <execution>
                <id>format</id>
                <phase>process-sources</phase>
                <goals>
                  <goal>check</goal>
                </goals>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-compiler-plugin</artifactId>
            <configuration>
              <showWarnings>true</showWarnings>
              <compilerArgs>
                <arg>-XDcompilePolicy=simple</arg>
                <arg>--should-stop=ifError=FLOW</arg>
                <arg>-Xlint:all,-processing,-options</arg>
                <arg>-Werror</arg>
                <arg>-Xplugin:ErrorProne -XepDisableWarningsInGeneratedCode -Xep:NullAway:ERROR -XepOpt:NullAway:OnlyNullMarked=true -Xep:StringConcatToTextBlock:OFF -Xep:MissingSummary:OFF</arg>
              </compilerArgs>
              <annotationProcessorPaths>
                <path>
                  <groupId>com.google.errorprone</groupId>
                  <artifactId>error_prone_core</artifactId>
                  <version>${errorprone.version}</version>
                </path>
                <path>
                  <groupId>com.uber.nullaway</groupId>
                  <artifactId>nullaway</artifactId>
                  <version>${nullaway.version}</version>
                </path>
              </annotationProcessorPaths>
            </configuration>
            <executions>
              <execution>
                <id>default-testCompile</id>
                <configuration>
                  <compilerArgs>
                    <arg>-XDcompilePolicy=simple</arg>
                    <arg>--should-stop=ifError=FLOW</arg>
                    <arg>-Xlint:all,-processing,-options</arg>
                    <arg>-Werror</arg>
                    <arg>-Xplugin:ErrorProne -XepExcludedPaths:.*/generated-test-sources/.* -Xep:NullAway:OFF -Xep:StringConcatToTextBlock:OFF -Xep:MissingSummary:OFF</arg>
                  </compilerArgs>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <!-- Tests that are selected with `-Dtest` run in full whatever their tags, and print to the console. -->
      <id>selected</id>
      <activation>
        <property>
          <name>test</name>
        </property>
      </activation>
      <properties>
        <tests.left.out>none</tests.left.out>
        <tests.full>true</tests.full>
        <maven.test.redirectTestOutputToFile>false</maven.test.redirectTestOutputToFile>
        <tests.quiet>false</tests.quiet>
      </properties>
    </profile>
    <profile>
      <!-- `-Dlive` runs the tests that need processes, browsers, the real clock or many seeds, and all cases of the sampled tests. -->
      <id>live</id>
      <activation>
        <property>
          <name>live</name>
        </property>
      </activation>
      <properties>
        <tests.run>live,nightly,sampled</tests.run>
        <tests.forks>2</tests.forks>
        <tests.forks.large>2</tests.forks.large>
        <tests.left.out>none</tests.left.out>
        <tests.full>true</tests.full>
        <tests.quiet>false</tests.quiet>
      </properties>
    </profile>
    <profile>
      <!-- `-P release` adds jars of sources and documentation, and the archive. -->
      <id>release</id>
      <properties>
        <api.sources>${project.build.directory}/api-sources</api.sources>
        <api.includes>src/main/java/</api.includes>
      </properties>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-source-plugin</artifactId>
            <version>3.4.0</version>
            <executions>
              <execution>
                <id>sources</id>
                <goals>
                  <goal>jar-no-fork</goal>
                </goals>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <!-- Javadoc cannot filter by annotation, so it reads a copy of the sources in which @Internal elements are tagged @hidden. -->
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-antrun-plugin</artifactId>
            <executions>
              <execution>
                <id>api-sources</id>
                <phase>prepare-package</phase>
                <goals>
                  <goal>run</goal>
                </goals>
                <configuration>
                  <exportAntProperties>true</exportAntProperties>
                  <target>
                    <delete dir="${api.sources}" quiet="true"/>
                    <mkdir dir="${api.sources}"/>
                    <!-- Maven Central requires a Javadoc jar even if all types are internal. The plugin writes one if this folder exists. -->
                    <mkdir dir="${project.build.directory}/reports/apidocs"/>
                    <copy todir="${api.sources}">
                      <fileset dir="${project.basedir}" includes="${api.includes}"/>
                      <regexpmapper from="src/main/java/(.*)" to="\1" handledirsep="true"/>
                    </copy>
                    <!-- Javadoc uses the last comment before the annotations of a type or member. -->
                    <replaceregexp match="^(( *@\w.*\R)* *@Internal\b)" replace="/** @hidden */\1" flags="gm" encoding="UTF-8">
                      <fileset dir="${api.sources}" excludes="**/package-info.java"/>
                    </replaceregexp>
                    <pathconvert property="internal.packages" pathsep=",">
                      <fileset dir="${api.sources}" includes="**/package-info.java">
                        <containsregexp expression="^@Internal\b"/>
                      </fileset>
                      <packagemapper from="${api.sources}/*/package-info.java" to="*" handledirsep="true"/>
                    </pathconvert>
                  </target>
                </configuration>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-javadoc-plugin</artifactId>
            <version>3.12.0</version>
            <configuration>
              <sourcepath>${api.sources}</sourcepath>
              <!-- The API refers to classes of the internal packages. -->
              <additionalOptions>
                <option>-sourcepath '${api.sources}'</option>
              </additionalOptions>
              <excludePackageNames>${internal.packages}</excludePackageNames>
              <!-- The javadoc of JDK 17 lists internal types on its "Use" pages, and can crash while it writes those pages. -->
              <use>false</use>
              <doclint>all,-missing</doclint>
              <quiet>true</quiet>
              <!-- The sources have no module-info, and the build must not use the network. -->
              <legacyMode>true</legacyMode>
              <detectJavaApiLink>false</detectJavaApiLink>
              <detectOfflineLinks>false</detectOfflineLinks>
            </configuration>
            <executions>
              <execution>
                <id>documentation</id>
                <goals>
                  <goal>jar</goal>
                </goals>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
