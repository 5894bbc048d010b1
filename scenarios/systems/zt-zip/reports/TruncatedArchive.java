import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Random;
import org.zeroturnaround.zip.ZipUtil;

/** Writes archives to a nearly full disk. Set java.io.tmpdir to an empty file system of 64 KiB. */
public class TruncatedArchive {
    public static void main(String[] arguments) throws Exception {
        byte[] contents = new byte[5000];
        new Random(1).nextBytes(contents);
        File source = Files.write(Path.of("source.bin"), contents).toFile();
        File original = new File("original.zip");
        ZipUtil.packEntry(source, original);
        show("Before", original);

        Path smallDisk = Path.of(System.getProperty("java.io.tmpdir"));
        Files.write(smallDisk.resolve("filler"), new byte[60 * 1024]);
        ZipUtil.addEntry(original, "note.txt", new byte[1]);
        show("After addEntry", original);

        File packed = smallDisk.resolve("packed.zip").toFile();
        ZipUtil.packEntry(source, packed);
        show("After packEntry", packed);
    }

    private static void show(String moment, File archive) {
        String state;
        try {
            state = "contains source.bin: " + ZipUtil.containsEntry(archive, "source.bin");
        } catch (RuntimeException e) {
            state = e.getCause().getMessage();
        }
        System.out.println(moment + ": " + archive.length() + " bytes, " + state);
    }
}
