/**
 * One replica of the store. It consumes requests and Raft messages and produces replies and Raft messages, without
 * threads or sockets. Reads do not create log entries.
 */
@NullMarked
package dev.ariadne.kvstore.server;

import org.jspecify.annotations.NullMarked;
