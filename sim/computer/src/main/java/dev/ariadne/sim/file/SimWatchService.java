package dev.ariadne.sim.file;

import static java.nio.file.StandardWatchEventKinds.ENTRY_CREATE;
import static java.nio.file.StandardWatchEventKinds.ENTRY_DELETE;
import static java.nio.file.StandardWatchEventKinds.ENTRY_MODIFY;
import static java.nio.file.StandardWatchEventKinds.OVERFLOW;

import dev.ariadne.sim.disk.DirectoryListener;
import dev.ariadne.sim.world.Draws;
import dev.ariadne.sim.world.Variation;
import java.io.IOException;
import java.nio.file.ClosedWatchServiceException;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.nio.file.WatchEvent;
import java.nio.file.WatchKey;
import java.nio.file.WatchService;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/** A watch service for the simulated disk. It reports changes by the program and by the test. It needs no locks, since one thread runs at a time. */
final class SimWatchService implements WatchService {
    private static final int EVENTS_MAX = 512;
    private static final long DELAY_NANOS_MAX = 2_000_000;

    /**
     * A waiting thread parks with this timeout. The test may still change the directory, so the thread must not be
     * reported as deadlocked.
     */
    private static final long PARK_NANOS_MAX = TimeUnit.HOURS.toNanos(1);

    private final SimFiles files;
    private final Map<Object, Key> keys = new LinkedHashMap<>();
    private final ArrayDeque<Key> signalled = new ArrayDeque<>();
    private final List<Thread> waiting = new ArrayList<>();
    private final ArrayDeque<Runnable> undelivered = new ArrayDeque<>();
    private final Draws delays;
    private boolean isClosed;

    SimWatchService(SimFiles files) {
        this.files = files;
        delays = files.tree().draws("disk.watch-delay");
    }

    WatchKey register(Path directory, WatchEvent.Kind<?>[] events, WatchEvent.Modifier[] modifiers) throws IOException {
        List<WatchEvent.Kind<?>> kinds = new ArrayList<>(List.of(events));
        kinds.removeIf(OVERFLOW::equals);
        for (WatchEvent.Kind<?> kind : kinds) {
            if (kind != ENTRY_CREATE && kind != ENTRY_DELETE && kind != ENTRY_MODIFY) {
                throw new UnsupportedOperationException(kind.name());
            }
        }
        if (kinds.isEmpty()) {
            throw new IllegalArgumentException("No events to register");
        }
        checkOpen();
        for (WatchEvent.Modifier modifier : modifiers) {
            if (!modifier.getClass().getName().equals("com.sun.nio.file.SensitivityWatchEventModifier")) {
                throw new UnsupportedOperationException("Modifier not supported");
            }
        }
        String path = directory.toString().isEmpty() ? "." : directory.toString();
        SimAttributes attributes = files.attributes(path, true);
        if (!attributes.isDirectory()) {
            throw new NotDirectoryException(path);
        }
        checkOpen();
        Key key = keys.get(attributes.fileKey());
        if (key == null) {
            key = new Key(directory, attributes.fileKey());
            if (attributes.volume() != Volume.DISK) {
                files.overlay.materialize(path);
            }
            if (attributes.volume() == Volume.DISK || files.tree().peek(path) != null) {
                files.tree().watch(path, key);
            }
            keys.put(key.fileKey, key);
        }
        key.kinds = kinds;
        return key;
    }

    @Override
    public @Nullable WatchKey poll() {
        checkOpen();
        return signalled.poll();
    }

    @Override
    public @Nullable WatchKey poll(long timeout, TimeUnit unit) throws InterruptedException {
        long nanos = unit.toNanos(timeout);
        long start = files.services.nanoTime();
        while (true) {
            checkOpen();
            if (Thread.interrupted()) {
                throw new InterruptedException();
            }
            long left = nanos - (files.services.nanoTime() - start);
            if (!signalled.isEmpty() || nanos <= 0 || left <= 0) {
                return poll();
            }
            waiting.add(Thread.currentThread());
            try {
                LockSupport.parkNanos(Math.min(left, PARK_NANOS_MAX));
            } finally {
                waiting.remove(Thread.currentThread());
            }
        }
    }

    @Override
    public WatchKey take() throws InterruptedException {
        return Objects.requireNonNull(poll(Long.MAX_VALUE, TimeUnit.NANOSECONDS));
    }

    @Override
    public void close() {
        isClosed = true;
        List.copyOf(keys.values()).forEach(Key::cancel);
        waiting.forEach(files.services::unpark);
    }

    /** The JDK reads the kernel's events on a thread of its own, so they can arrive after the change has returned, and several at once. */
    private void deliver(Runnable event) {
        if (!files.tree().variations().use(Variation.LATE_WATCH_EVENTS)) {
            event.run();
            return;
        }
        undelivered.add(event);
        if (undelivered.size() == 1) {
            files.services.after(1 + delays.nextLong(DELAY_NANOS_MAX), () -> {
                while (!undelivered.isEmpty()) {
                    undelivered.remove().run();
                }
            });
        }
    }

    private void checkOpen() {
        if (isClosed) {
            throw new ClosedWatchServiceException();
        }
    }

    private record Event<T>(
            WatchEvent.Kind<T> kind, @Nullable T context, int count) implements WatchEvent<T> {
        Event<T> repeated() {
            return new Event<>(kind, context, count + 1);
        }
    }

    private final class Key implements WatchKey, DirectoryListener {
        final Object fileKey;
        List<WatchEvent.Kind<?>> kinds = List.of();
        private final Path directory;
        private final List<Event<?>> events = new ArrayList<>();
        private boolean isValid = true;
        private boolean isSignalled;

        Key(Path directory, Object fileKey) {
            this.directory = directory;
            this.fileKey = fileKey;
        }

        @Override
        public void created(String name) {
            report(ENTRY_CREATE, name);
        }

        @Override
        public void deleted(String name) {
            report(ENTRY_DELETE, name);
        }

        @Override
        public void modified(String name) {
            report(ENTRY_MODIFY, name);
        }

        @Override
        public void removed() {
            deliver(() -> {
                if (isValid) {
                    cancel();
                    signal();
                }
            });
        }

        private void report(WatchEvent.Kind<Path> kind, String name) {
            if (kinds.contains(kind)) {
                deliver(() -> add(kind, name));
            }
        }

        private void add(WatchEvent.Kind<Path> kind, String name) {
            if (!isValid) {
                return;
            }
            Path context = MachinePaths.of(name);
            int last = events.size() - 1;
            int previous = last;
            while (kind == ENTRY_MODIFY && previous >= 0 && !context.equals(events.get(previous).context)) {
                previous--;
            }
            if (last >= 0 && events.get(last).kind == OVERFLOW) {
                events.set(last, events.get(last).repeated());
            } else if (previous >= 0
                    && events.get(previous).kind == kind
                    && context.equals(events.get(previous).context)) {
                events.set(previous, events.get(previous).repeated());
            } else if (events.size() >= EVENTS_MAX) {
                events.clear(); // the JDK also discards the pending events
                events.add(new Event<>(OVERFLOW, null, 1));
            } else {
                events.add(new Event<>(kind, context, 1));
            }
            signal();
        }

        private void signal() {
            if (!isSignalled) {
                isSignalled = true;
                signalled.add(this);
                waiting.forEach(files.services::unpark);
            }
        }

        @Override
        public boolean isValid() {
            return isValid;
        }

        @Override
        public List<WatchEvent<?>> pollEvents() {
            List<WatchEvent<?>> polled = new ArrayList<>(events);
            events.clear();
            return polled;
        }

        @Override
        public boolean reset() {
            if (isValid && isSignalled) {
                isSignalled = false;
                if (!events.isEmpty()) {
                    signal();
                }
            }
            return isValid;
        }

        @Override
        public void cancel() {
            isValid = false;
            keys.remove(fileKey, this);
            files.tree().unwatch(this);
        }

        @Override
        public Path watchable() {
            return directory;
        }
    }
}
