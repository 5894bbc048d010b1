package dev.ariadne.sim.disk;

import dev.ariadne.sim.world.Draws;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.TreeMap;

/**
 * Generates valid {@link FileScript}s. Each script creates a few durable files, and then performs random operations on
 * those files and on new files.
 */
final class ScriptGenerator {
    private static final List<String> PATHS = List.of("a", "b", "c", "d/e", "d/f");
    private static final List<Integer> LENGTHS = List.of(1, 100, 700, 4096, 5000, 8192, 20_000, 70_000);

    /** A file, which may have several names. */
    private static final class File {
        int size;
    }

    private final Draws draws;
    private final List<String> steps = new ArrayList<>();
    private final TreeMap<String, File> named = new TreeMap<>();
    private final TreeMap<String, File> open = new TreeMap<>();
    private int handles;
    private char letter = 'A';

    private ScriptGenerator(long seed) {
        draws = Draws.of(seed, "script");
    }

    static String generate(long seed) {
        return new ScriptGenerator(seed).script();
    }

    private String script() {
        steps.add("mkdir d");
        for (String path : PATHS) {
            if (draws.chance(0.5)) {
                String handle = open("open", path);
                write(handle, 0);
                close(handle);
            }
        }
        steps.add("idle");
        for (int count = draws.nextInt(2, 13); count > 0; count--) {
            operation();
        }
        return String.join(";", steps);
    }

    private void operation() {
        String path = any(PATHS);
        String existing = named.isEmpty() ? null : any(List.copyOf(named.keySet()));
        int choice = draws.nextInt(16);
        if (choice < 2 || existing == null) {
            String handle = open(draws.chance(0.5) ? "reset" : "open", path);
            write(handle, size(handle));
            if (draws.chance(0.7)) {
                close(handle);
            }
        } else if (choice < 4 && named.get(existing) != named.get(path)) {
            steps.add("rename " + existing + " " + path);
            named.put(path, named.remove(existing));
        } else if (choice == 4 && !named.containsKey(path)) {
            steps.add("link " + existing + " " + path);
            named.put(path, named.get(existing));
        } else if (choice <= 4) {
            steps.add("unlink " + existing);
            named.remove(existing);
        } else if (choice < 7) {
            steps.add("syncdir " + any(List.of(".", "d")));
        } else {
            onHandle(open.isEmpty() || draws.chance(0.25) ? open("open", path) : any(List.copyOf(open.keySet())));
        }
    }

    private void onHandle(String handle) {
        int size = size(handle);
        int inside = draws.chance(0.5) ? draws.nextInt(size + 1) : draws.nextInt(size / 4096 + 1) * 4096;
        switch (draws.nextInt(10)) {
            case 0, 1 -> write(handle, size);
            case 2, 3 -> write(handle, inside);
            case 4 -> write(handle, size + any(LENGTHS));
            case 5 -> {
                int length = draws.chance(0.6) ? inside : size + any(LENGTHS);
                steps.add("truncate " + handle + " " + length);
                file(handle).size = length;
            }
            case 6 -> close(handle);
            default -> {
                // The model's device serves requests in order. A real kernel under load can finish them in another
                // order.
                steps.add("wait");
                steps.add((draws.chance(0.6) ? "fsync " : "fdatasync ") + handle);
            }
        }
    }

    private String open(String verb, String path) {
        String handle = "h" + handles++;
        steps.add(verb + " " + handle + " " + path);
        open.put(handle, named.computeIfAbsent(path, any -> new File()));
        if (verb.equals("reset")) {
            file(handle).size = 0;
        }
        return handle;
    }

    private void write(String handle, int offset) {
        int length = any(LENGTHS);
        steps.add("write " + handle + " " + offset + " " + length + " " + letter++);
        file(handle).size = Math.max(size(handle), offset + length);
    }

    private void close(String handle) {
        steps.add("close " + handle);
        open.remove(handle);
    }

    private int size(String handle) {
        return file(handle).size;
    }

    private File file(String handle) {
        return Objects.requireNonNull(open.get(handle));
    }

    private <T> T any(List<T> choices) {
        return choices.get(draws.nextInt(choices.size()));
    }
}
