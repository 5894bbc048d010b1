package programs;

import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Two threads compete for one seat. Checking and taking the seat are not atomic. */
final class Seats {
    private final Map<String, String> owners;
    private int given;

    private Seats(Map<String, String> owners) {
        this.owners = owners;
    }

    /** @param arguments "map" for a concurrent map, "fields" for plain fields, "right" for an atomic step */
    public static void main(String... arguments) throws InterruptedException {
        String how = arguments[0];
        Seats seats = new Seats(how.equals("fields") ? new HashMap<>() : new ConcurrentHashMap<>());
        Thread[] threads = new Thread[2];
        boolean[] got = new boolean[2];
        for (int i = 0; i < threads.length; i++) {
            int id = i;
            threads[i] = new Thread(() -> got[id] = seats.take(how, "passenger " + id));
            threads[i].start();
        }
        for (Thread thread : threads) {
            thread.join();
        }
        if (got[0] && got[1]) {
            throw new IllegalStateException("two passengers on one seat");
        }
    }

    private boolean take(String how, String passenger) {
        return switch (how) {
            case "right" -> owners.putIfAbsent("1A", passenger) == null;
            case "map" -> takeIfFree(passenger);
            default -> given == 0 && ++given == 1;
        };
    }

    private boolean takeIfFree(String passenger) {
        if (owners.containsKey("1A")) {
            return false;
        }
        owners.put("1A", passenger);
        return true;
    }
}
