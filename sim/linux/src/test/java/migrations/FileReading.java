package migrations;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;

/** Lists each directory and reads each file that its arguments name. */
public final class FileReading {
    private FileReading() {}

    public static void main(String[] arguments) throws IOException {
        for (String argument : arguments) {
            File file = new File(argument);
            if (file.isDirectory()) {
                System.out.println(List.of(file.list()));
            } else if (file.exists()) {
                System.out.println(Files.readString(file.toPath().toRealPath()));
            }
        }
    }
}
