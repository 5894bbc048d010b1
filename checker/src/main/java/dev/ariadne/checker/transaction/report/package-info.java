/**
 * Assertions and reports on transactions. Tests call {@link dev.ariadne.checker.transaction.report.Isolation}, and the
 * reports render a verdict as text, HTML or JSON.
 */
@NullMarked
package dev.ariadne.checker.transaction.report;

import org.jspecify.annotations.NullMarked;
