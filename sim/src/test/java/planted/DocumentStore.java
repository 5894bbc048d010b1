package planted;

import static java.nio.file.StandardCopyOption.ATOMIC_MOVE;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;

/** Saves each document through a temporary file. Unless it is corrected, it does not sync the directory after the rename. */
public final class DocumentStore {
    private DocumentStore() {}

    public static void main(String[] arguments) throws IOException {
        boolean isCorrected = Boolean.parseBoolean(arguments[0]);
        Path directory = Files.createDirectories(Path.of("documents"));
        sync(Path.of("."));
        Lines.serve(request -> {
            String[] words = request.split(" ", 3);
            Path file = directory.resolve(words[1]);
            if (words[0].equals("GET")) {
                return Files.exists(file) ? Files.readString(file) : "not found";
            }
            Path temporary = Files.writeString(directory.resolve(words[1] + ".tmp"), words[2]);
            sync(temporary);
            Files.move(temporary, file, ATOMIC_MOVE); // cause: rename
            if (isCorrected) {
                sync(directory);
            }
            return "saved";
        });
    }

    private static void sync(Path path) throws IOException {
        try (FileChannel channel = FileChannel.open(path)) {
            channel.force(true);
        }
    }
}
