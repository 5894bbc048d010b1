package dev.ariadne.scenarios.lab.bench;

import java.util.concurrent.locks.LockSupport;

/** A program whose two threads only hand control to each other. */
final class TakingTurns {
    /** The thread that may run. */
    private static volatile int turn;

    private TakingTurns() {}

    /** @param arguments the number of turns of each thread */
    public static void main(String[] arguments) {
        int turns = Integer.parseInt(arguments[0]);
        Thread[] threads = new Thread[2];
        for (int i = 0; i < threads.length; i++) {
            int own = i;
            threads[i] = new Thread(() -> {
                for (int left = turns; left > 0; left--) {
                    while (turn != own) {
                        LockSupport.park();
                    }
                    turn = 1 - own;
                    LockSupport.unpark(threads[1 - own]);
                }
            });
        }
        for (Thread thread : threads) {
            thread.start();
        }
    }
}
