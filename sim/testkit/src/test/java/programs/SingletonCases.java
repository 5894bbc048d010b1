package programs;

import java.lang.management.ManagementFactory;
import java.lang.management.PlatformLoggingMXBean;
import java.net.URI;
import java.nio.charset.Charset;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.CharsetEncoder;
import java.nio.charset.spi.CharsetProvider;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.spi.FileSystemProvider;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.Iterator;
import java.util.Map;
import java.util.WeakHashMap;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.jspecify.annotations.Nullable;

/** Uses singletons of the JDK that keep state in instance fields, and prints whether they belong to this process. */
public final class SingletonCases {
    private static int charsets;
    private static int fileSystemProviders;

    private SingletonCases() {}

    /** The test generates a concrete subclass and installs it as a service. */
    public abstract static class ExtraFiles extends FileSystemProvider {
        protected ExtraFiles() {
            fileSystemProviders++;
        }

        @Override
        public String getScheme() {
            return "extra";
        }
    }

    /** The test installs this class as a service. */
    public static final class ExtraCharsets extends CharsetProvider {
        @Override
        public Iterator<Charset> charsets() {
            return Collections.emptyIterator();
        }

        @Override
        public @Nullable Charset charsetForName(String name) {
            return name.equals("extra") ? new ExtraCharset() : null;
        }
    }

    private static final class ExtraCharset extends Charset {
        ExtraCharset() {
            super("extra", new String[0]);
            charsets++;
        }

        @Override
        public boolean contains(Charset other) {
            return false;
        }

        @Override
        public CharsetDecoder newDecoder() {
            throw new UnsupportedOperationException();
        }

        @Override
        public CharsetEncoder newEncoder() {
            throw new UnsupportedOperationException();
        }
    }

    public static void main(String[] arguments) throws Exception {
        System.out.println("charset " + Charset.forName("extra") + ", created " + charsets);

        // The file system stays open, so a shared provider would reject the same call in the next process.
        FileSystem zip = FileSystems.newFileSystem(URI.create("jar:file:/archive.zip"), Map.of("create", "true"));
        System.out.println("zip is open: " + zip.isOpen());
        System.out.println(FileSystemProvider.installedProviders().stream()
                        .map(FileSystemProvider::getScheme)
                        .sorted()
                        .toList()
                + ", created " + fileSystemProviders);

        Logger logger = Logger.getLogger("singleton");
        logger.setLevel(Level.FINE);
        System.out.println("level "
                + ManagementFactory.getPlatformMXBean(PlatformLoggingMXBean.class)
                        .getLoggerLevel(logger.getName()));

        // These lines must not depend on whether the JVM or an earlier run has assigned a hash to the module or the
        // null keys.
        System.out.println(SingletonCases.class.getModule());
        System.out.println(new WeakHashMap<>().containsKey(null) + " " + new IdentityHashMap<>().containsKey(null));
        System.out.println(new Object().hashCode());
    }
}
