package dev.ariadne.sim.disk;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** The directories that the running process watches. */
final class Watches {
    private final List<Watch> all = new ArrayList<>();

    private record Watch(Folder folder, DirectoryListener listener) {}

    void add(Folder folder, DirectoryListener listener) {
        all.add(new Watch(folder, listener));
    }

    void remove(DirectoryListener listener) {
        all.removeIf(watch -> watch.listener == listener);
    }

    void clear() {
        all.clear();
    }

    void report(Node directory, Consumer<DirectoryListener> event) {
        for (Watch watch : List.copyOf(all)) {
            if (watch.folder == directory) {
                event.accept(watch.listener);
            }
        }
    }

    void modified(Node node) {
        for (Watch watch : all) {
            watch.folder.visible.forEach((name, entry) -> {
                if (entry == node) {
                    watch.listener.modified(name);
                }
            });
        }
    }
}
