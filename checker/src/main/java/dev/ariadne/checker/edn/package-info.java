/**
 * Parsers and writers for EDN, the notation of Jepsen's histories, and for JSON. Both map to plain Java
 * values. Gson writes the JSON, and the parsers are written from the published specifications.
 *
 * <p>Jepsen writes whatever Clojure prints, so the EDN parser also accepts Clojure's extensions: ratios, hexadecimal
 * integers, {@code ##Inf}, {@code ##NaN}, namespaced maps, and metadata, which it drops. Its only deviation is that an
 * integer with the suffix {@code N} becomes a {@code Long} if it fits.
 *
 * <p>Input is untrusted. The nesting depth and the lengths of words and EDN values are limited, and every error is one line
 * with the position and the cause.
 */
@Internal
@NullMarked
package dev.ariadne.checker.edn;

import org.jetbrains.annotations.ApiStatus.Internal;
import org.jspecify.annotations.NullMarked;
