/** Runs plans of the scenarios and reports their results. Also keeps the former names of the public commands. */
@NullMarked
package dev.ariadne.scenarios.run;

import org.jspecify.annotations.NullMarked;
