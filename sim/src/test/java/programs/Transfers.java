package programs;

import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;

/** Transfers money between two accounts in both directions. Locking the source account first can deadlock. */
final class Transfers {
    private final boolean inOrder;
    private final boolean withMonitors;

    private Transfers(boolean inOrder, boolean withMonitors) {
        this.inOrder = inOrder;
        this.withMonitors = withMonitors;
    }

    private static final class Account {
        private final int number;
        private final Lock lock = new ReentrantLock();
        private int balance = 100;

        Account(int number) {
            this.number = number;
        }
    }

    /** @param arguments "monitors" or "locks", and "in-order" to lock the account with the lower number first */
    public static void main(String... arguments) throws InterruptedException {
        Transfers transfers =
                new Transfers(arguments.length > 1 && arguments[1].equals("in-order"), arguments[0].equals("monitors"));
        Account one = new Account(1);
        Account two = new Account(2);
        Thread back = new Thread(() -> transfers.repeat(two, one), "back");
        back.start();
        transfers.repeat(one, two);
        back.join();
        System.out.println(one.balance + two.balance);
    }

    @SuppressWarnings("LockNotBeforeTry") // nothing throws in between
    private void repeat(Account from, Account to) {
        for (int i = 0; i < 5; i++) {
            Account first = inOrder && from.number > to.number ? to : from;
            Account second = first == from ? to : from;
            if (withMonitors) {
                synchronized (first) {
                    synchronized (second) {
                        move(from, to);
                    }
                }
            } else {
                first.lock.lock();
                second.lock.lock();
                move(from, to);
                second.lock.unlock();
                first.lock.unlock();
            }
        }
    }

    private static void move(Account from, Account to) {
        from.balance--;
        to.balance++;
    }
}
