/** Runs real Kafka brokers on simulated machines. Start with {@link dev.ariadne.sim.kafka.Kafka}. */
@NullMarked
package dev.ariadne.sim.kafka;

import org.jspecify.annotations.NullMarked;
