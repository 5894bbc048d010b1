package dev.ariadne.sim.disk;

import org.jetbrains.annotations.ApiStatus.Internal;

/**
 * A corrupted range of a file: the medium no longer holds the data that was once durable.
 *
 * @param file the file's name; empty if it no longer has one
 * @param from the first corrupted byte
 * @param to the byte after the last corrupted one
 */
@Internal
public record Damage(String file, long from, long to) {}
