/** The commands for recorded histories: {@code check} and {@code convert}. */
@NullMarked
package dev.ariadne.scenarios.cli.check;

import org.jspecify.annotations.NullMarked;
