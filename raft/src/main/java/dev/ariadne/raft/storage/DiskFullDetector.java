package dev.ariadne.raft.storage;

import java.io.FileOutputStream;
import java.io.IOException;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.Set;

/**
 * Distinguishes a full disk from other I/O errors. Java exposes only the operating system's message, which depends on
 * the locale of the process. This class learns the local wording by writing to {@code /dev/full}.
 */
final class DiskFullDetector {
    private static final String ALWAYS_FULL = "/dev/full";

    /**
     * The messages for a full disk or an exceeded quota. The quota message cannot be learned by writing to a device, so
     * it is hard-coded here.
     */
    private static final Set<String> WORDS = words(
            "No space left on device",
            "There is not enough space on the disk", // Windows
            "Disk quota exceeded",
            "Der zugewiesene Plattenplatz (Quota) ist \u00fcberschritten",
            "D\u00e9bordement du quota d'espace disque",
            "Se ha excedido la cuota de disco");

    private DiskFullDetector() {}

    private static Set<String> words(String... known) {
        Set<String> words = new LinkedHashSet<>(Arrays.asList(known));
        if (System.getProperty("os.name").startsWith("Windows")) {
            return words; // the name would denote an ordinary file
        }
        try (FileOutputStream full = new FileOutputStream(ALWAYS_FULL)) {
            full.write(0);
        } catch (IOException e) {
            String message = String.valueOf(e.getMessage());
            if (!message.contains(ALWAYS_FULL)) { // the message names the device if it cannot be opened
                words.add(message);
            }
        }
        return words;
    }

    static boolean isReason(IOException e) {
        String message = String.valueOf(e.getMessage());
        return WORDS.stream().anyMatch(message::contains);
    }
}
