package dev.ariadne.sim.containers;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.ariadne.sim.linux.Linux;
import dev.ariadne.sim.linux.host.NativeCode;
import dev.ariadne.sim.lockstep.ServerFolder;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Inspects the programs and locales of the real computer, once in a JVM. Only the driver may call these methods. */
final class Host {
    private static final Pattern VERSION = Pattern.compile("\\d+(\\.\\d+)+");
    private static final Map<List<String>, String> outputs = new HashMap<>();
    private static final Map<String, Optional<String>> obstacles = new HashMap<>();
    private static @Nullable String localeFolder;

    private Host() {}

    /** Returns why this computer cannot run a shell on a machine, or nothing if it can. */
    static synchronized Optional<String> whyNoShell() {
        return obstacles.computeIfAbsent("bash", Linux::whyUnavailable);
    }

    /** Returns the output of {@code PROGRAM --version}. */
    static String banner(Path program) {
        return output(program.toString(), "--version");
    }

    static String version(Path program) {
        Matcher version = VERSION.matcher(banner(program).replace(program.toString(), ""));
        return version.find() ? version.group() : "in an unknown version";
    }

    private static synchronized String output(String... command) {
        return outputs.computeIfAbsent(List.of(command), words -> {
            try (InputStream in =
                    new ProcessBuilder(words).redirectErrorStream(true).start().getInputStream()) {
                return new String(in.readAllBytes(), UTF_8);
            } catch (IOException e) {
                return "";
            }
        });
    }

    /**
     * Returns the variables with which a program finds the locale en_US.utf8. Many computers have only its source, so this method compiles that.
     * The result is empty if the source is missing too.
     */
    static synchronized Optional<Map<String, String>> englishLocale() {
        if (output("locale", "-a").contains("en_US.utf8")) {
            return Optional.of(Map.of());
        }
        if (localeFolder == null) {
            localeFolder = compileLocale();
        }
        return localeFolder.isEmpty() ? Optional.empty() : Optional.of(Map.of("LOCPATH", localeFolder));
    }

    /** Returns the folder of the compiled locale, which is deleted when the JVM ends, or an empty string. */
    private static String compileLocale() {
        try {
            Path compiler = NativeCode.findProgram("localedef").orElseThrow(IOException::new);
            ServerFolder folder = ServerFolder.create();
            folder.run(
                    Map.of("PATH", "/usr/bin:/bin"),
                    List.of(compiler.toString(), "-i", "en_US", "-f", "UTF-8", "./en_US.utf8"));
            return folder.path().toString();
        } catch (IOException e) {
            return "";
        }
    }
}
