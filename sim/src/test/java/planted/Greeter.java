package planted;

import java.io.IOException;
import java.io.Reader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Properties;

/** Greets its clients. Unless it is corrected, it dies at startup if an optional setting is absent. */
public final class Greeter {
    private Greeter() {}

    public static void main(String[] arguments) throws IOException {
        Properties settings = new Properties();
        if (Boolean.parseBoolean(arguments[0])) {
            settings.setProperty("repeat", "1");
        }
        System.out.println("loading greeter.properties");
        try (Reader file = Files.newBufferedReader(Path.of("greeter.properties"))) {
            settings.load(file);
        }
        int repeat = Integer.parseInt(settings.getProperty("repeat")); // cause: parse
        Lines.serve(name -> (settings.getProperty("greeting") + " ").repeat(repeat) + name);
    }
}
