package dev.ariadne.raft.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ariadne.sim.junit.OnMachine;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("live")
@OnMachine
class MailboxTest {
    private static final int SENDERS = 4;
    private static final int LETTERS = 500;

    private record Item(int sender, int number) {}

    private final Mailbox<Item> box = new Mailbox<>();

    @Test
    void every_item_arrives_once_and_in_the_order_of_its_producer() throws InterruptedException {
        for (int sender = 0; sender < SENDERS; sender++) {
            send(sender);
        }
        List<Item> arrived = new ArrayList<>();
        while (arrived.size() < SENDERS * LETTERS) {
            box.await(Long.MAX_VALUE);
            arrived.addAll(box.takeAll());
        }
        for (int sender = 0; sender < SENDERS; sender++) {
            int from = sender;
            assertThat(arrived.stream().filter(item -> item.sender() == from))
                    .extracting(Item::number)
                    .containsExactlyElementsOf(numbers());
        }
        assertThat(box.takeAll()).isEmpty();
    }

    @Test
    void sleeping_consumer_is_woken() throws InterruptedException {
        Thread taker = Thread.currentThread();
        Thread sender = new Thread(() -> {
            while (LockSupport.getBlocker(taker) != box) {
                Thread.onSpinWait();
            }
            box.add(new Item(0, 0));
        });
        sender.start();
        while (box.takeAll().isEmpty()) {
            box.await(Long.MAX_VALUE);
        }
        sender.join();
    }

    @Test
    void full_mailbox_rejects_offers_but_accepts_add() {
        assertThat(box.offer(new Item(0, 0), 2)).isTrue();
        assertThat(box.offer(new Item(0, 1), 2)).isTrue();
        assertThat(box.offer(new Item(0, 2), 2)).isFalse();
        box.add(new Item(0, 3));
        assertThat(box.takeAll()).extracting(Item::number).containsExactly(0, 1, 3);
        assertThat(box.offer(new Item(0, 4), 2)).isTrue();
    }

    @Test
    void await_returns_after_the_timeout() throws InterruptedException {
        box.await(TimeUnit.MILLISECONDS.toNanos(5));
        box.await(0);
        box.await(-1);
        assertThat(box.takeAll()).isEmpty();
    }

    @Test
    void await_throws_when_interrupted() {
        Thread.currentThread().interrupt();
        assertThatThrownBy(() -> box.await(Long.MAX_VALUE)).isInstanceOf(InterruptedException.class);
    }

    private void send(int sender) {
        new Thread(() -> numbers().forEach(number -> box.add(new Item(sender, number)))).start();
    }

    private static List<Integer> numbers() {
        List<Integer> numbers = new ArrayList<>();
        for (int number = 0; number < LETTERS; number++) {
            numbers.add(number);
        }
        return numbers;
    }
}
