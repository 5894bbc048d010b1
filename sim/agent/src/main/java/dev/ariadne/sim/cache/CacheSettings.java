package dev.ariadne.sim.cache;

import dev.ariadne.sim.option.SimOption;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The user's settings for the cache.
 *
 * @param isDefault whether the user has not chosen the folder
 */
public record CacheSettings(Path folder, boolean isDefault, long limitBytes) {
    private static final int DEFAULT_MEGABYTES = 1024;

    /**
     * Reads the settings, and returns null if the cache is off. A system property takes precedence over an environment variable.
     *
     * @throws UnusableCacheException if a setting is malformed
     */
    public static @Nullable CacheSettings of(
            Function<String, @Nullable String> properties, Function<String, @Nullable String> environment)
            throws UnusableCacheException {
        String folder = valueOf(SimOption.CACHE, properties, environment);
        if ("false".equals(folder)) {
            return null;
        }
        long limit = megabytes(valueOf(SimOption.CACHE_SIZE, properties, environment)) << 20;
        try {
            if (folder != null && !folder.isEmpty() && !folder.equals("true")) {
                return new CacheSettings(Path.of(folder).toAbsolutePath(), false, limit);
            }
            String caches = environment.apply("XDG_CACHE_HOME");
            if (caches == null || !caches.startsWith("/")) {
                caches = either(environment.apply("HOME"), properties.apply("user.home")) + "/.cache";
            }
            return caches.startsWith("/") ? new CacheSettings(Path.of(caches, "ariadne"), true, limit) : null;
        } catch (InvalidPathException e) {
            throw new UnusableCacheException(
                    "'" + e.getInput() + "' is not a valid path. Name another folder with -Dsim.cache.");
        }
    }

    private static @Nullable String valueOf(
            SimOption option,
            Function<String, @Nullable String> properties,
            Function<String, @Nullable String> environment) {
        return either(properties.apply(option.property), environment.apply(option.variable()));
    }

    private static @Nullable String either(@Nullable String first, @Nullable String second) {
        return first != null ? first : second;
    }

    private static long megabytes(@Nullable String size) throws UnusableCacheException {
        if (size != null && !size.matches("[1-9]\\d{0,8}")) {
            throw new UnusableCacheException(
                    "-Dsim.cacheSize (SIM_CACHE_SIZE) must be a positive number of megabytes, such as 500, not '" + size
                            + "'.");
        }
        return size == null ? DEFAULT_MEGABYTES : Long.parseLong(size);
    }
}
