package dev.ariadne.scenarios.docs;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import javax.tools.ToolProvider;

/** Runs Java code as a page shows it: in the middle of a method, and with only some of its imports. */
public final class ShownCode {
    private ShownCode() {}

    /** @param imports packages and types that the reader's editor would import */
    public static void run(String code, Path directory, String... imports) throws Exception {
        StringBuilder source = new StringBuilder("import java.nio.file.*; import java.time.*; import java.util.*;\n");
        List.of(imports).forEach(each -> source.append("import ").append(each).append(";\n"));
        String body = DocumentedBlock.IMPORT.matcher(code).replaceAll(found -> {
            source.append(found.group());
            return "";
        });
        source.append("public class Shown { public static void run() throws Exception {\n" + body + "\n}}\n");
        Path file = Files.writeString(directory.resolve("Shown.java"), source);
        int result = ToolProvider.getSystemJavaCompiler()
                .run(
                        null,
                        null,
                        null,
                        "-proc:none",
                        "-cp",
                        System.getProperty("java.class.path"),
                        "-d",
                        directory.toString(),
                        file.toString());
        assertThat(result).as(code).isZero();
        URL[] classes = {directory.toUri().toURL()};
        try (URLClassLoader loader = new URLClassLoader(classes, ShownCode.class.getClassLoader())) {
            loader.loadClass("Shown").getMethod("run").invoke(null);
        }
    }
}
