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

  <artifactId>ariadne-scenarios</artifactId>
  <name>Ariadne scenarios</name>
  <description>Ariadne's command line, and the fault scenarios that test the key-value store.</description>

  <properties>
    <module.name>dev.ariadne.scenarios</module.name>
    <tests.forks>${tests.forks.large}</tests.forks>
    <microraft.log>off</microraft.log>
    <fuzz.summary>${project.build.directory}/fuzz-summary</fuzz.summary>
  </properties>

  <dependencies>
    <dependency>
      <groupId>dev.ariadne</groupId>
      <artifactId>ariadne-raft</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <groupId>dev.ariadne</groupId>
      <artifactId>ariadne-kvstore</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <groupId>dev.ariadne</groupId>
      <artifactId>ariadne-kvstore-cli</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <groupId>dev.ariadne</groupId>
      <artifactId>ariadne-sim</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <groupId>dev.ariadne</groupId>
      <artifactId>ariadne-sim-linux</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <groupId>dev.ariadne</groupId>
      <artifactId>ariadne-checker</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <groupId>info.picocli</groupId>
      <artifactId>picocli</artifactId>
    </dependency>
    <dependency>
      <groupId>org.hdrhistogram</groupId>
      <artifactId>HdrHistogram</artifactId>
    </dependency>
    <dependency>
      <groupId>io.netty</groupId>
      <artifactId>netty-pkitesting</artifactId>
      <version>${netty.version}</version>
    </dependency>
    <dependency>
      <groupId>org.slf4j</groupId>
      <artifactId>slf4j-simple</artifactId>
      <scope>runtime</scope>
    </dependency>
    <!-- The command `tour` compiles and runs the test of the project template. -->
    <dependency>
      <groupId>org.junit.platform</groupId>
      <artifactId>junit-platform-launcher</artifactId>
      <optional>true</optional>
    </dependency>
    <dependency>
      <groupId>org.junit.jupiter</groupId>
      <artifactId>junit-jupiter</artifactId>
      <scope>runtime</scope>
      <optional>true</optional>
    </dependency>
    <dependency>
      <groupId>org.assertj</groupId>
      <artifactId>assertj-core</artifactId>
      <scope>runtime</scope>
      <optional>true</optional>
    </dependency>
    <dependency>
      <groupId>dev.ariadne</groupId>
      <artifactId>ariadne-host-runtime</artifactId>
      <version>${project.version}</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>dev.ariadne</groupId>
      <artifactId>ariadne-sim-histories</artifactId>
      <version>${project.version}</version>
      <scope>test</scope>
    </dependency>
    <!-- Tests run these libraries unmodified on simulated machines. -->
    <dependency>
      <groupId>io.microraft</groupId>
      <artifactId>microraft</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.jgroups</groupId>
      <artifactId>jgroups-raft</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>com.tngtech.archunit</groupId>
      <artifactId>archunit-junit5</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.apache.commons</groupId>
      <artifactId>commons-compress</artifactId>
      <version>${commons-compress.version}</version>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <resources>
      <resource>
        <directory>src/main/resources</directory>
      </resource>
      <!-- Guest sources are compiled at run time, against jars that are downloaded on first use. -->
      <resource>
        <directory>src/guests/java</directory>
      </resource>
      <resource>
        <directory>../template</directory>
        <targetPath>dev/ariadne/scenarios/cli/template</targetPath>
        <includes>
          <include>pom.xml</include>
          <include>*.gradle.kts</include>
          <include>src/**</include>
        </includes>
      </resource>
    </resources>
    <plugins>
      <plugin>
        <!-- The tests of two libraries and the examples of the chain and the Raft core are part of this module. The folders of systems that have a POM are built separately. -->
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>build-helper-maven-plugin</artifactId>
        <executions>
          <execution>
            <goals>
              <goal>add-test-source</goal>
            </goals>
            <configuration>
              <sources>
                <source>systems/jgroups-raft/src/test/java</source>
                <source>systems/microraft/src/test/java</source>
                <source>examples/chain/src/main/java</source>
                <source>examples/chain/src/test/java</source>
                <source>examples/raft-core/src/main/java</source>
                <source>examples/raft-core/src/test/java</source>
              </sources>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-surefire-plugin</artifactId>
        <configuration>
          <!-- ScenarioTest takes longer than all other classes together, so it must start early. -->
          <runOrder>reversealphabetical</runOrder>
          <systemPropertyVariables>
            <!-- MicroRaft logs several thousand lines for each seed. -->
            <org.slf4j.simpleLogger.log.io.microraft>${microraft.log}</org.slf4j.simpleLogger.log.io.microraft>
          </systemPropertyVariables>
        </configuration>
      </plugin>
      <plugin>
        <!-- Shares test helpers such as Console. -->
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
      <plugin>
        <!-- Test output goes to files, so the build prints the summaries that the seeded scenarios write. -->
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-antrun-plugin</artifactId>
        <executions>
          <execution>
            <id>delete-fuzz-summary</id>
            <phase>process-test-classes</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <target>
                <delete dir="${fuzz.summary}" quiet="true"/>
              </target>
            </configuration>
          </execution>
          <execution>
            <id>print-fuzz-summary</id>
            <phase>test</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <target>
                <fileset id="summaries" dir="${fuzz.summary}" includes="*.txt" erroronmissingdir="false"/>
                <pathconvert property="summary.files" refid="summaries" setonempty="false"/>
                <sequential if:set="summary.files" xmlns:if="ant:if">
                  <!-- On its own, concat would print each line as a warning. -->
                  <loadresource property="summary.text" encoding="UTF-8">
                    <concat encoding="UTF-8" outputencoding="UTF-8" fixlastline="true">
                      <sort>
                        <fileset refid="summaries"/>
                      </sort>
                    </concat>
                  </loadresource>
                  <echo taskname="fuzz" level="info" message="${summary.text}"/>
                </sequential>
              </target>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <!-- Reports the failures that the parent's profile of the same name has deferred. -->
      <id>fail-after-summary</id>
      <activation>
        <property>
          <name>!maven.test.failure.ignore</name>
        </property>
      </activation>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-antrun-plugin</artifactId>
            <executions>
              <execution>
                <id>report-failed-tests</id>
                <phase>test</phase>
                <goals>
                  <goal>run</goal>
                </goals>
                <configuration>
                  <target>
                    <pathconvert property="failed" pathsep="${line.separator}" setonempty="false" if:true="${maven.test.failure.ignore}" xmlns:if="ant:if">
                      <fileset dir=".." includes="**/target/surefire-reports/TEST-*.xml" excludes="target/,**/src/,**/*classes/">
                        <depend targetdir="../target" granularity="0">
                          <mergemapper to="tests-started"/>
                        </depend>
                        <containsregexp expression="^\s*&lt;(failure|error)\b"/>
                      </fileset>
                      <regexpmapper from="(.*)" to="  \1"/>
                    </pathconvert>
                    <fail if="failed" message="Tests have failed. Their errors are shown above, and in these reports:${line.separator}${failed}"/>
                  </target>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <id>fuzz</id>
      <activation>
        <property>
          <name>fuzz</name>
        </property>
      </activation>
      <properties>
        <maven.test.skip>false</maven.test.skip>
        <tests.run>fuzz</tests.run>
        <failIfNoTests>true</failIfNoTests>
      </properties>
    </profile>
    <profile>
      <!-- The test jar does not exist when tests are skipped, as in the launcher's build. -->
      <id>contracts</id>
      <activation>
        <property>
          <name>!maven.test.skip</name>
        </property>
      </activation>
      <dependencies>
        <dependency>
          <groupId>dev.ariadne</groupId>
          <artifactId>ariadne-raft</artifactId>
          <version>${project.version}</version>
          <type>test-jar</type>
          <scope>test</scope>
        </dependency>
      </dependencies>
    </profile>
    <profile>
      <id>release</id>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-assembly-plugin</artifactId>
            <version>3.8.0</version>
            <configuration>
              <finalName>ariadne-${project.version}</finalName>
              <appendAssemblyId>false</appendAssemblyId>
              <!-- The archive is not a Maven artifact. -->
              <attach>false</attach>
              <descriptors>
                <descriptor>src/archive/archive.xml</descriptor>
              </descriptors>
            </configuration>
            <executions>
              <execution>
                <id>archive</id>
                <phase>package</phase>
                <goals>
                  <goal>single</goal>
                </goals>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
