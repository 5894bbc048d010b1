package programs;

import java.util.concurrent.Callable;

/** Prints the outcome of each call on one line. */
final class Cases {
    private Cases() {}

    static void tell(String name, Callable<?> call) {
        String outcome;
        try {
            outcome = String.valueOf(call.call());
        } catch (Exception e) {
            outcome = e.getClass().getName() + ": " + e.getMessage();
        }
        System.out.println(name + ": " + outcome);
    }

    /** Runs an action on another thread after a short delay. */
    static Thread later(Callable<?> call) {
        Thread thread = new Thread(() -> {
            try {
                Thread.sleep(100);
                call.call();
            } catch (Exception e) {
                System.out.println("later: " + e);
            }
        });
        thread.start();
        return thread;
    }
}
