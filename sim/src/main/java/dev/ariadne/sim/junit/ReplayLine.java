package dev.ariadne.sim.junit;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * The command that runs a test again with some options.
 *
 * @param options values by the names of their system properties
 */
record ReplayLine(Class<?> testClass, String method, Map<String, String> options) {
    static ReplayLine of(ExtensionContext context) {
        return new ReplayLine(
                context.getRequiredTestClass(), context.getRequiredTestMethod().getName(), Map.of());
    }

    ReplayLine with(String option, String value) {
        Map<String, String> more = new LinkedHashMap<>(options);
        more.put(option, value);
        return new ReplayLine(testClass, method, more);
    }

    /**
     * Returns the command for the tool that runs the tests, followed by the current Git commit if there is one. Another launcher can put its
     * own command in the system property {@code sim.command}.
     */
    String text() {
        String launcher = System.getProperty("sim.command");
        if (launcher != null) {
            return launcher + BuildTool.MAVEN.properties(options);
        }
        String line = BuildTool.current().line(testClass.getName(), nameOf(testClass), method, options);
        String commit = commit();
        return commit.isEmpty() ? line : line + "    # on commit " + commit;
    }

    /** Returns the class's name without its package, as Maven expects it. */
    static String nameOf(Class<?> testClass) {
        return testClass
                .getName()
                .substring(testClass.getPackageName().length())
                .replaceFirst("^\\.", "");
    }

    /** Returns the folder of the module under test. */
    static Path module() {
        return BuildTool.module();
    }

    /** Returns the folder of the outermost project that contains the module. */
    static Path top() {
        return BuildTool.top();
    }

    /** Returns the current commit, marked as dirty if there are changes, or an empty string outside a Git checkout. */
    private static String commit() {
        try {
            Process git = new ProcessBuilder("git", "describe", "--always", "--dirty", "--exclude", "*")
                    .directory(module().toFile())
                    .redirectErrorStream(true)
                    .start();
            try (BufferedReader out =
                    new BufferedReader(new InputStreamReader(git.getInputStream(), StandardCharsets.UTF_8))) {
                String commit = out.readLine();
                return git.waitFor() == 0 && commit != null ? commit : "";
            }
        } catch (IOException e) {
            return "";
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return "";
        }
    }
}
