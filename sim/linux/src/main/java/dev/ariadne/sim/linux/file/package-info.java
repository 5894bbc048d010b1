/** Inodes, the mount table, open files and descriptors. Nothing in this package knows about processes. */
@Internal
@NullMarked
package dev.ariadne.sim.linux.file;

import org.jetbrains.annotations.ApiStatus.Internal;
import org.jspecify.annotations.NullMarked;
