# How JitPack builds the libraries out of a commit. Its own Maven can be too old for the build's plugins, so it only unpacks a newer one.
jdk:
  - openjdk17
install:
  - mvn -B -N org.apache.maven.plugins:maven-dependency-plugin:3.1.2:unpack -Dartifact=org.apache.maven:apache-maven:3.9.11:tar.gz:bin -DoutputDirectory=target
  - sh target/apache-maven-3.9.11/bin/mvn -B -ntp install -Dmaven.test.skip
