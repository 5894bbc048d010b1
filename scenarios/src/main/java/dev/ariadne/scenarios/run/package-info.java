/** The command line, and the code that runs a seed and produces its report. */
@NullMarked
package dev.ariadne.scenarios.run;

import org.jspecify.annotations.NullMarked;
