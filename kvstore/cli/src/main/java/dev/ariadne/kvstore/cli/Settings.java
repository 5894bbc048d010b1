package dev.ariadne.kvstore.cli;

import dev.ariadne.raft.storage.FileErrors;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParameterException;

/**
 * Resolves a command's options from the command line, then the environment, then a file. A setting has the name of its
 * option: {@code --port} is {@code port = 9121} in the file and {@code ARIADNE_PORT=9121} in the environment. A flag is
 * true or false. Each error is one line that names the source of the value.
 */
final class Settings {
    private static final String PREFIX = "ARIADNE_";

    private static final String CONFIG = PREFIX + "CONFIG";

    /** The variables of the launchers, and those that Kubernetes sets for services whose names start with ariadne. */
    private static final Pattern OTHER_VARIABLES =
            Pattern.compile(PREFIX + "(HOME|CLASSPATH|REPOSITORY|START|(.*_)?(SERVICE_(HOST|PORT)|PORT_[0-9]).*)");

    /** Options that cannot be used as settings. */
    private static final List<String> ELSEWHERE = List.of("help", "version", "config", "print-config");

    /**
     * A value and its source.
     *
     * @param origin the source's name in messages
     */
    private record Found(String value, String origin) {}

    private final Supplier<Object> command;
    private final Map<String, String> environment;

    /** @param command creates another instance of the command, on which values are validated */
    Settings(Supplier<Object> command, Map<String, String> environment) {
        this.command = command;
        this.environment = new TreeMap<>(environment);
    }

    /**
     * Sets the options that are absent from the command line.
     *
     * @param spec the parsed command
     * @param named the settings file from the command line, or null to take it from the environment
     * @param warnings receives one line for each path that keeps a comment or quotes in its name
     * @throws UsageException if the file cannot be read, or a setting in the file or the environment is invalid
     */
    void apply(CommandSpec spec, @Nullable Path named, Consumer<String> warnings) {
        Path file = file(named);
        Map<String, Found> inFile = file == null ? Map.of() : read(file, spec);
        for (OptionSpec option : settings(spec)) {
            String name = name(option);
            String variable = variable(option);
            String inEnvironment = ofService(variable) ? null : environment.get(variable);
            Found line = inFile.get(name);
            if (spec.commandLine().getParseResult().hasMatchedOption(option)) {
                continue;
            }
            if (inEnvironment != null) {
                option.setValue(parse(option, new Found(inEnvironment, variable)));
            } else if (line != null) {
                option.setValue(parse(option, new Found(valueOf(option, line, warnings), line.origin())));
            }
        }
    }

    /** Returns the settings file that the command line or the environment names, or null if there is none. */
    @Nullable
    Path file(@Nullable Path named) {
        String fromEnvironment = environment.getOrDefault(CONFIG, "");
        return named == null && !fromEnvironment.isEmpty() ? Path.of(fromEnvironment) : named;
    }

    /** Removes the comment and the quotes from the text of a line, unless they are part of an existing path. */
    private static String valueOf(OptionSpec option, Found line, Consumer<String> warnings) {
        String text = line.value();
        String literal = SettingText.literal(text);
        Optional<String> value = SettingText.value(text);
        Optional<Path> existing =
                option.type().equals(Path.class) ? SettingText.existingLiteralPath(text) : Optional.empty();
        if (existing.isEmpty()) {
            return value.orElseThrow(() -> unclear(line));
        }
        if (!existing.get().equals(Path.of(literal))
                && value.map(Path::of).filter(Files::exists).isPresent()) {
            throw unclear(line); // the node must not create a new directory while its data may be at the shorter path
        }
        warnings.accept(line.origin() + ": '" + name(option) + "' is the whole text \"" + literal + "\", because \""
                + existing.get() + "\" exists; put the text in double quotes, or stop the node and rename the path");
        return literal;
    }

    private static UsageException unclear(Found line) {
        return new UsageException(
                line.origin() + ": '" + line.value()
                        + "' could be a value or contain a comment; put the value in double quotes, and start a comment with ' #'");
    }

    private static String variable(OptionSpec option) {
        return PREFIX + name(option).toUpperCase(Locale.ROOT).replace('-', '_');
    }

    /** Returns the environment variables that look like settings, but have no effect. */
    List<String> ignoredVariables(CommandSpec spec) {
        List<String> known = settings(spec).stream().map(Settings::variable).toList();
        return environment.keySet().stream()
                .filter(name -> name.startsWith(PREFIX) && !name.equals(CONFIG) && !known.contains(name))
                .filter(name ->
                        !ofService(name) && !OTHER_VARIABLES.matcher(name).matches())
                .toList();
    }

    /**
     * Returns whether Kubernetes or a container link set this variable for a service named ariadne. An example is
     * {@code ARIADNE_PORT=tcp://10.0.0.1:9121}. No setting has a value of that form.
     */
    private boolean ofService(String variable) {
        return environment.getOrDefault(variable, "").matches("(tcp|udp|sctp)://.*");
    }

    /** Returns all settings in the file's syntax. */
    static List<String> print(CommandSpec spec) {
        List<String> lines = new ArrayList<>();
        for (OptionSpec option : settings(spec)) {
            Object value = option.getValue();
            if (value instanceof List<?> list) {
                lines.add(name(option) + " = "
                        + String.join(",", list.stream().map(String::valueOf).toList()));
            } else {
                lines.add(
                        value == null
                                ? "# " + name(option) + " ="
                                : name(option) + " = " + SettingText.of(value.toString()));
            }
        }
        return lines;
    }

    private static List<OptionSpec> settings(CommandSpec spec) {
        return spec.options().stream()
                .filter(option -> !option.hidden() && !ELSEWHERE.contains(name(option)))
                .toList();
    }

    private static String name(OptionSpec option) {
        return option.longestName().substring(2);
    }

    private Object parse(OptionSpec option, Found found) {
        boolean isFlag = option.arity().max() == 0;
        if (isFlag && !found.value().matches("(?i)true|false")) {
            throw new UsageException(
                    found.origin() + ": '" + name(option) + "' must be true or false, not '" + found.value() + "'");
        } else if (isFlag) {
            return Boolean.valueOf(found.value());
        }
        CommandLine trial = new CommandLine(command.get());
        try {
            trial.parseArgs(option.longestName(), found.value());
        } catch (ParameterException e) {
            throw new UsageException(found.origin() + ": " + e.getMessage());
        }
        return trial.getCommandSpec().findOption(option.longestName()).getValue();
    }

    /** Returns the text after the equals sign for each setting in the file. */
    private static Map<String, Found> read(Path file, CommandSpec spec) {
        List<String> lines;
        try {
            lines = Files.readAllLines(file);
        } catch (IOException e) {
            throw new UsageException("cannot read " + file + ": " + FileErrors.reason(e));
        }
        List<String> known = settings(spec).stream().map(Settings::name).toList();
        Map<String, Found> settings = new TreeMap<>();
        for (int i = 0; i < lines.size(); i++) {
            String line = lines.get(i).strip();
            String origin = file + ":" + (i + 1);
            if (line.isEmpty() || SettingText.isComment(line)) {
                continue;
            }
            int equals = line.indexOf('=');
            String name = equals < 0 ? line : line.substring(0, equals).strip();
            if (equals < 0) {
                throw new UsageException(origin + ": '" + line + "' is not 'setting = value'");
            } else if (!known.contains(name)) {
                throw new UsageException(
                        origin + ": unknown setting '" + name + "'; the settings are " + String.join(", ", known));
            } else if (settings.put(name, new Found(line.substring(equals + 1).strip(), origin)) != null) {
                throw new UsageException(origin + ": '" + name + "' is set twice");
            }
        }
        return settings;
    }
}
