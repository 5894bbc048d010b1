/** Runs the real MongoDB server on simulated machines. Start with {@link dev.ariadne.sim.mongodb.MongoDb}. */
@NullMarked
package dev.ariadne.sim.mongodb;

import org.jspecify.annotations.NullMarked;
