package programs;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import com.google.common.util.concurrent.SettableFuture;
import com.google.common.util.concurrent.Uninterruptibles;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.TimeZone;

/** Programs that spend their time in a library from a jar. */
public final class LibraryUsers {
    private LibraryUsers() {}

    /** Takes the first indexes of sites and slots. */
    public static final class Prelude {
        private Prelude() {}

        public static void main(String[] arguments) {
            System.out.println(SettableFuture.create().set(TimeZone.getDefault().getDisplayName(Locale.ROOT)));
        }
    }

    public static final class Program {
        private Program() {}

        public static void main(String[] arguments) {
            Cache<Integer, String> cache =
                    CacheBuilder.newBuilder().maximumSize(5).build();
            List<Thread> threads = new ArrayList<>();
            for (int i = 0; i < 3; i++) {
                threads.add(new Thread(() -> {
                    for (int key = 0; key < 20; key++) {
                        cache.put(key, Thread.currentThread().getName());
                        System.out.printf(
                                "%s %s%n", cache.getIfPresent(key / 2), ZonedDateTime.now(ZoneId.systemDefault()));
                    }
                }));
            }
            threads.forEach(Thread::start);
            threads.forEach(Uninterruptibles::joinUninterruptibly);
        }
    }
}
