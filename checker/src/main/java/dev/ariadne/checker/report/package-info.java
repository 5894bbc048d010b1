/**
 * Assertions and reports on histories.
 *
 * <p>Tests call {@link dev.ariadne.checker.report.Linearizability} and {@link dev.ariadne.checker.report.Durability}. A
 * {@link dev.ariadne.checker.report.Report} makes a verdict readable and verifiable. It checks a claimed order
 * independently, reduces a violation to a {@link dev.ariadne.checker.report.Core} of contradictory operations,
 * classifies the anomaly, and renders the result as text, HTML, SVG or JSON.
 */
@NullMarked
package dev.ariadne.checker.report;

import org.jspecify.annotations.NullMarked;
