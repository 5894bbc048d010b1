/**
 * Runs the data-driven tests of etcd-io/raft against this library. Each file is a script of directives with etcd's
 * output. This package renders that output, because the library itself produces only records.
 */
@NullMarked
package dev.ariadne.raft.conformance;

import org.jspecify.annotations.NullMarked;
