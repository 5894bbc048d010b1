/**
 * The parts of Docker's Engine API and command line that Testcontainers and Spring Boot use. This package is outside {@code dev.ariadne.sim}, so the
 * test's machine loads it like any library: its files are simulated, its static state is fresh in each run, and it sees the test's Testcontainers.
 */
@Internal
@NullMarked
package dev.ariadne.docker;

import org.jetbrains.annotations.ApiStatus.Internal;
import org.jspecify.annotations.NullMarked;
