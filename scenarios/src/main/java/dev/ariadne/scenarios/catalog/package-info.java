/** The named scenarios, each of which turns a seed into a plan of settings, faults and operations. */
@NullMarked
package dev.ariadne.scenarios.catalog;

import org.jspecify.annotations.NullMarked;
