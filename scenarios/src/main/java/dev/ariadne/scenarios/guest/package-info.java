/** Downloads and loads third-party programs that run on simulated machines. */
@NullMarked
package dev.ariadne.scenarios.guest;

import org.jspecify.annotations.NullMarked;
