// A service and a test that runs it under faults. The test is red: see NoteServer.
plugins {
    java
}

repositories {
    mavenLocal() // where `mvn install` puts Ariadne
    mavenCentral()
}

dependencies {
    testImplementation("dev.ariadne:ariadne-sim:0.2.0")
    testImplementation("org.junit.jupiter:junit-jupiter:5.14.4")
    testRuntimeOnly("org.junit.platform:junit-platform-launcher:1.14.4")
}

tasks.test {
    useJUnitPlatform()
}
