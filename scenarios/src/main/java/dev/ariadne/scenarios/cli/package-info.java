/** The entry point of the command line, and the commands {@code tour}, {@code demo} and {@code torture}. */
@NullMarked
package dev.ariadne.scenarios.cli;

import org.jspecify.annotations.NullMarked;
