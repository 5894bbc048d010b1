/**
 * Histories of transactions in columnar form. Each step of a transaction reads or writes one key, and keys and values
 * are numbered when they are recorded.
 */
@NullMarked
package dev.ariadne.checker.transaction.history;

import org.jspecify.annotations.NullMarked;
