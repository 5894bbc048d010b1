package planted;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.FileOutputStream;
import java.io.IOException;

/** Appends entries to a file. Unless it is corrected, it acknowledges an entry without syncing it. */
public final class Journal {
    private Journal() {}

    public static void main(String[] arguments) throws IOException {
        boolean isCorrected = Boolean.parseBoolean(arguments[0]);
        FileOutputStream journal = new FileOutputStream("journal.txt", true);
        FileOutputStream log = new FileOutputStream("access.log", true);
        journal.getFD().sync();
        Lines.serve(entry -> {
            // The leading line break separates this entry from one that a power loss has torn.
            journal.write(("\n" + entry).getBytes(UTF_8)); // cause: write
            if (isCorrected) {
                journal.getFD().sync();
            }
            log.write(("added " + entry + "\n").getBytes(UTF_8));
            return "ok";
        });
    }
}
