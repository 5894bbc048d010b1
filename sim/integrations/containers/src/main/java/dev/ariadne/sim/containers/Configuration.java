package dev.ariadne.sim.containers;

import dev.ariadne.sim.machine.Machine;
import dev.ariadne.sim.text.Secrets;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Gives a server the settings of its container, and records which of them it has read, so that no setting is ignored silently. */
final class Configuration {
    /** The folder whose scripts the images of databases run at the first start. */
    static final String INIT_SCRIPTS = "/docker-entrypoint-initdb.d/";

    final ContainerSpec spec;
    final ImageName image;
    private final Set<String> unreadVariables;
    private final Set<String> unreadFiles;
    private final Consumer<String> differences;

    /** @param differences receives a sentence for each difference from the image */
    Configuration(ContainerSpec spec, Consumer<String> differences) {
        this.spec = spec;
        spec.environment().forEach(Secrets::learnSetting);
        this.differences = differences;
        image = ImageName.of(spec.image());
        unreadVariables = new TreeSet<>(spec.environment().keySet());
        unreadFiles = new TreeSet<>(spec.files().keySet());
    }

    /** Returns the first of the variables that is set. As in the images' scripts, an empty variable counts as unset. */
    Optional<String> variable(String... names) {
        Stream.of(names).forEach(unreadVariables::remove);
        return Stream.of(names)
                .map(name -> spec.environment().getOrDefault(name, ""))
                .filter(value -> !value.isEmpty())
                .findFirst();
    }

    /** Like {@link #variable}, but a variable with the suffix {@code _FILE} can name a file that holds the value. */
    Optional<String> variableOrFile(String... names) {
        Optional<String> path =
                variable(Stream.of(names).map(name -> name + "_FILE").toArray(String[]::new));
        return variable(names).or(() -> path.map(file -> text(file).replaceFirst("\n+$", "")));
    }

    /** Returns the variables whose names match, in the order of their names. */
    SortedMap<String, String> variables(String pattern) {
        SortedMap<String, String> matching = new TreeMap<>(spec.environment());
        matching.keySet().removeIf(name -> !name.matches(pattern));
        unreadVariables.removeAll(matching.keySet());
        return matching;
    }

    /** Treats the variables that a script mentions as read. */
    void readVariablesOf(String script) {
        unreadVariables.removeIf(script::contains);
    }

    /** Returns the contents of a file that a setting names. */
    String text(String path) {
        return file(path).text();
    }

    ContainerFile file(String path) {
        ContainerFile file = spec.files().get(path);
        if (file == null) {
            throw new IllegalArgumentException(
                    "The file " + path + " is not in the container. Copy or mount it before the start.");
        }
        unreadFiles.remove(path);
        return file;
    }

    /** Returns the files whose paths match, in the order of their paths. */
    SortedMap<String, ContainerFile> files(String pattern) {
        SortedMap<String, ContainerFile> matching = new TreeMap<>(spec.files());
        matching.keySet().removeIf(path -> !path.matches(pattern));
        unreadFiles.removeAll(matching.keySet());
        return matching;
    }

    /** Returns the scripts of a database. Like the images, this ignores subfolders, hidden files and other extensions. */
    SortedMap<String, ContainerFile> initScripts() {
        files(Pattern.quote(INIT_SCRIPTS) + ".*");
        return files(Pattern.quote(INIT_SCRIPTS) + "[^./][^/]*\\.(sh|sql|sql\\.(gz|xz|zst|bz2))");
    }

    /** Gives a server that runs as a Linux program the files and the time zone. The computer's own {@code /usr} would hide a file below it. */
    void applyTo(Machine server) {
        files("(?!/usr/).*").forEach((path, file) -> file.writeTo(server, path));
        variable("TZ").ifPresent(zone -> server.environment("TZ", zone));
    }

    /**
     * Returns the command without the name of the program.
     *
     * @param program matches the names of the server's program
     */
    List<String> arguments(String program) {
        List<String> words = spec.command();
        if (!words.isEmpty() && words.get(0).matches("(.*/)?docker-entrypoint\\.sh")) {
            words = words.subList(1, words.size());
        }
        boolean namesProgram = !words.isEmpty() && words.get(0).matches("(.*/)?(" + program + ")");
        require(
                namesProgram || words.isEmpty() || words.get(0).matches("-.*|.*\\.conf"),
                "The command '" + String.join(" ", spec.command()) + "' is not supported. Start the server directly.");
        return words.subList(namesProgram ? 1 : 0, words.size());
    }

    /** Reports a difference from the image, as the rest of a sentence that begins with "The container". */
    void note(String predicate) {
        differences.accept("The container " + spec.image() + " " + predicate);
    }

    /** Reports that the server does not get some settings. An empty collection is not reported. */
    void noteIgnored(String kind, Collection<String> names) {
        if (!names.isEmpty()) {
            note("ignores the " + kind + (names.size() == 1 ? " " : "s ") + String.join(", ", names) + ".");
        }
    }

    void noteUnread() {
        noteIgnored("variable", unreadVariables);
        if (!unreadFiles.isEmpty()) {
            note("does not give its server these files: " + String.join(", ", unreadFiles) + ".");
        }
    }

    /**
     * Reports an installed version that is not known to have the major version of the image.
     *
     * @param wanted the image's version, or an empty string
     * @param parts the number of leading parts that identify a major version
     */
    void compareVersions(String product, String installed, String wanted, int parts) {
        String major = Stream.of(wanted.split("\\.", -1)).limit(parts).collect(Collectors.joining("."));
        if (wanted.isEmpty()) {
            note("runs " + product + " " + installed + ". Its tag does not say which version the image has.");
        } else if (!(installed + ".").startsWith(major + ".")) {
            note("runs " + product + " " + installed + " instead of version " + major + ".");
        }
    }

    static void require(boolean condition, String message) {
        if (!condition) {
            throw new IllegalArgumentException(message);
        }
    }

    static void requireAvailable(Optional<String> whyUnavailable) {
        if (whyUnavailable.isPresent()) {
            throw new IllegalStateException(whyUnavailable.get());
        }
    }
}
