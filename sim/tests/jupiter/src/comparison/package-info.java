/** Runs generated tests with and without Ariadne, and compares the results, the instances and the order of the callbacks. */
@NullMarked
package comparison;

import org.jspecify.annotations.NullMarked;
