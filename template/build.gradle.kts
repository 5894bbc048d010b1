// A service and a test that runs it under faults. The test fails until you fix the bug in NoteServer.
plugins {
    java
}

repositories {
    mavenLocal() // `mvn install` puts Ariadne here.
    mavenCentral()
}

val ariadneAgent = configurations.create("ariadneAgent") { isTransitive = false }

dependencies {
    ariadneAgent("dev.ariadne:ariadne-sim-agent:0.9.0")
    testImplementation("dev.ariadne:ariadne-sim:0.9.0")
    testImplementation("org.junit.jupiter:junit-jupiter:5.14.5")
    testImplementation("org.assertj:assertj-core:3.27.7")
    testRuntimeOnly("org.junit.platform:junit-platform-launcher:1.14.5")
}

tasks.test {
    useJUnitPlatform()
    // These options shorten the wait for a result. Ariadne's docs/troubleshooting.md#jvm-options explains them.
    jvmArgs("-XX:TieredStopAtLevel=1", "-XX:ReservedCodeCacheSize=400m", "-XX:+UseParallelGC", "-XX:MetaspaceSize=256m")
    maxHeapSize = "3g" // All simulated machines share this heap, and Gradle's default is 512 MB.
    val agent: FileCollection = ariadneAgent
    jvmArgumentProviders.add(CommandLineArgumentProvider { listOf("-javaagent:${agent.singleFile}") })
    testLogging {
        // By default, Gradle prints neither a failure's message nor the summary of a passing run.
        exceptionFormat = org.gradle.api.tasks.testing.logging.TestExceptionFormat.FULL
        showStandardStreams = true
    }
    // Without these lines, Gradle would skip a test that has passed, even if a SIM_ variable requests a replay or a further search.
    val settings = providers.environmentVariablesPrefixedBy("SIM_")
    inputs.property("sim", settings)
    outputs.upToDateWhen { settings.get().isEmpty() }
    outputs.cacheIf { settings.get().isEmpty() }
}
