package programs;

import java.io.BufferedReader;
import java.io.BufferedWriter;
import java.io.File;
import java.io.FileInputStream;
import java.io.FileOutputStream;
import java.io.FileReader;
import java.io.FileWriter;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.MappedByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.List;

/** An ordinary program that uses all file APIs. */
public final class FileUser {
    private FileUser() {}

    public static void main(String[] arguments) throws Exception {
        File folder = new File("data/logs");
        System.out.println(
                folder.exists() + " " + folder.mkdirs() + " " + folder.isDirectory() + " " + folder.getAbsolutePath());
        File log = new File(folder, "one.log");
        try (BufferedWriter writer = new BufferedWriter(new FileWriter(log, StandardCharsets.UTF_8, true))) {
            writer.write("hello\nworld\n");
        }
        try (BufferedReader reader = new BufferedReader(new FileReader(log, StandardCharsets.UTF_8))) {
            System.out.println(
                    reader.readLine() + " " + reader.readLine() + " " + reader.readLine() + " " + log.length());
        }
        try (FileOutputStream out = new FileOutputStream(log, true)) {
            out.write("more".getBytes(StandardCharsets.UTF_8));
            out.getFD().sync();
            out.getChannel().force(false);
        }
        try (RandomAccessFile file = new RandomAccessFile(log, "rw")) {
            file.seek(6);
            file.write('W');
            System.out.println(file.getFilePointer() + " of " + file.length() + " " + file.readLine());
            file.setLength(8);
            file.seek(8);
            file.writeBytes("!");
            file.writeChars("?");
        }
        try (FileInputStream in = new FileInputStream(log)) {
            System.out.println(new String(in.readAllBytes(), StandardCharsets.UTF_8).replace('\n', '/'));
        }
        Path path = Path.of("data", "two.txt");
        Files.write(path, List.of("a", "b"));
        try (FileChannel channel = FileChannel.open(path, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
            MappedByteBuffer map = channel.map(FileChannel.MapMode.READ_WRITE, 0, 8);
            map.put(1, (byte) '-');
            map.force();
            ByteBuffer buffer = ByteBuffer.allocate(8);
            channel.read(buffer);
            System.out.println(Arrays.toString(buffer.array()));
        }
        Files.move(path, Path.of("data/three.txt"));
        try (var names = Files.list(Path.of("/data"))) {
            System.out.println(
                    names.toList() + " " + Arrays.toString(new File("data").list()) + " " + Files.exists(path));
        }
        System.out.println(
                Files.createTempFile("x", ".y") + " " + File.createTempFile("abc", null) + " " + path.toAbsolutePath());
        new FileOutputStream(java.io.FileDescriptor.out).write("direct\n".getBytes(StandardCharsets.UTF_8));
        System.out.println(FileUser.class.getResource("FileUser.class") != null);
        System.out.println(FileUser.class.getResourceAsStream("FileUser.class").readAllBytes().length > 100);
        System.out.println(Files.exists(Path.of("/etc/passwd")) + " " + new File("/etc").exists());
    }
}
