package programs;

/** A one-slot buffer for several producers and consumers, with optional common bugs. */
final class OnePlace {
    private final boolean looksAgain;
    private final boolean wakesAll;
    private Integer place;

    private OnePlace(boolean looksAgain, boolean wakesAll) {
        this.looksAgain = looksAgain;
        this.wakesAll = wakesAll;
    }

    /** @param arguments "if" to check the condition only once, "notify" to wake one thread, possibly the wrong one */
    public static void main(String... arguments) throws InterruptedException {
        String bug = arguments.length == 0 ? "" : arguments[0];
        OnePlace buffer = new OnePlace(!bug.equals("if"), !bug.equals("notify"));
        Thread[] threads = new Thread[4];
        for (int i = 0; i < threads.length; i++) {
            boolean produces = i % 2 == 0;
            threads[i] = new Thread(() -> buffer.use(produces), (produces ? "producer" : "consumer") + i / 2);
            threads[i].start();
        }
        for (Thread thread : threads) {
            thread.join();
        }
    }

    private void use(boolean produces) {
        try {
            for (int i = 0; i < 5; i++) {
                if (produces) {
                    put(i);
                } else {
                    take();
                }
            }
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    private synchronized void put(int value) throws InterruptedException {
        await(false);
        if (place != null) {
            throw new IllegalStateException("put " + value + " over " + place);
        }
        place = value;
        wake();
    }

    private synchronized void take() throws InterruptedException {
        await(true);
        if (place == null) {
            throw new IllegalStateException("nothing to take");
        }
        place = null;
        wake();
    }

    @SuppressWarnings("WaitNotInLoop") // the bug
    private void await(boolean isFull) throws InterruptedException {
        if (looksAgain) {
            while ((place != null) != isFull) {
                wait();
            }
        } else if ((place != null) != isFull) {
            wait();
        }
    }

    private void wake() {
        if (wakesAll) {
            notifyAll();
        } else {
            notify();
        }
    }
}
