package programs;

import java.util.concurrent.Callable;

/** Prints the outcome of each call on one line. */
final class Cases {
    interface Action {
        void run() throws Exception;
    }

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

    /** Prints the outcome of a call that has no result. */
    static void attempt(String name, Action action) {
        tell(name, () -> {
            action.run();
            return "done";
        });
    }

    /** Runs an action on another thread after a short delay. */
    static Thread later(Action action) {
        Thread thread = new Thread(() -> {
            try {
                Thread.sleep(100);
                action.run();
            } catch (Exception e) {
                System.out.println("later: " + e);
            }
        });
        thread.start();
        return thread;
    }
}
