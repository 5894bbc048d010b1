package dev.ariadne.sim.agent.install;

import dev.ariadne.sim.cache.CacheSettings;
import dev.ariadne.sim.cache.DiskCache;
import dev.ariadne.sim.cache.FileFingerprints;
import dev.ariadne.sim.cache.UnusableCacheException;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * The agent's part of the disk cache. It is opened before the boot class loader has the hooks, so this class must not refer to them.
 *
 * @param disk holds the entries of this agent on this JDK
 */
record AgentCache(DiskCache disk, FileFingerprints files) {
    /** The version of the fingerprints of files, which all agents and JDKs share. */
    private static final long FINGERPRINTS = 0xf11e_0001L;

    /** Opens the cache that the user has configured. If that fails, prints the reason and returns null, because the tests can run without a cache. */
    static @Nullable AgentCache open() {
        try {
            CacheSettings settings = CacheSettings.of(System::getProperty, System::getenv);
            DiskCache shared = settings == null ? null : DiskCache.open(settings, FINGERPRINTS);
            if (shared == null) {
                return null;
            }
            FileFingerprints files = new FileFingerprints(shared);
            OptionalLong version = RewriterVersion.current(files);
            return version.isEmpty() ? null : new AgentCache(shared.withVersion(version.getAsLong()), files);
        } catch (UnusableCacheException e) {
            System.err.println("Ariadne runs without its class cache: " + e.getMessage());
            return null;
        }
    }
}
