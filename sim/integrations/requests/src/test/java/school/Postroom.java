package school;

import java.time.Instant;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RestController;

/** Endpoints with background work. The property {@code school.locks} fixes their bugs. */
@RestController
class Postroom implements DisposableBean {
    private final JdbcTemplate jdbc;
    private final TransactionTemplate transaction;
    private final boolean isFixed = Boolean.getBoolean("school.locks");
    private final ExecutorService listeners = Executors.newCachedThreadPool();
    private final ScheduledExecutorService jobs = Executors.newSingleThreadScheduledExecutor();

    @SuppressWarnings("FutureReturnValueIgnored") // the jobs run until the context is closed
    Postroom(JdbcTemplate jdbc, PlatformTransactionManager transactions) {
        this.jdbc = jdbc;
        transaction = new TransactionTemplate(transactions);
        jdbc.execute("""
                drop table if exists parcel, shelf, letter, publication, mailbox, bill, outbox, account, mishap, pulse, stamp;
                create table parcel (id int generated always as identity primary key);
                create table shelf (id int primary key, parcels int) as values (1, 0);
                create table letter (id int generated always as identity primary key);
                create table publication (id uuid primary key, created bigint, done boolean);
                create table mailbox (publication uuid primary key, grams int);
                create table bill (id int generated always as identity primary key);
                create table outbox (id int generated always as identity primary key, sent boolean, tries int, problem varchar);
                create table account (id int primary key, cents int) as values (1, 0);
                create table mishap (problem varchar);
                create table pulse (beats int) as values (0);
                create table stamp (id int primary key, sold int) as values (1, 0);
                """);
        jobs.scheduleWithFixedDelay(this::relayBills, 5, 5, TimeUnit.SECONDS);
        jobs.scheduleWithFixedDelay(() -> jdbc.update("update pulse set beats = beats + 1"), 7, 7, TimeUnit.SECONDS);
        if (isFixed) {
            jobs.scheduleWithFixedDelay(this::resubmitLetters, 1, 1, TimeUnit.MINUTES);
        }
    }

    @Override
    public void destroy() {
        listeners.shutdownNow();
        jobs.shutdownNow();
    }

    private void inTransaction(Runnable work) {
        transaction.executeWithoutResult(any -> work.run());
    }

    private void increment(String table, String column) {
        inTransaction(() -> {
            List<Integer> old = jdbc.queryForList(
                    "select " + column + " from " + table + (isFixed ? " for update" : ""), Integer.class);
            jdbc.update("update " + table + " set " + column + " = ?", old.get(0) + 1);
        });
    }

    /** Without the lock, two listeners lose an update. The event is not stored, so a failed request may lack it. */
    @PostMapping("/parcels")
    void receiveParcel() {
        jdbc.update("insert into parcel default values");
        listeners.execute(() -> increment("shelf", "parcels"));
    }

    /** The event is stored, but only the fixed version delivers it if the request fails after its commit. */
    @PostMapping("/letters")
    void sendLetter() {
        UUID id = UUID.randomUUID();
        inTransaction(() -> {
            jdbc.update("insert into letter default values");
            jdbc.update(
                    "insert into publication values (?, ?, false)",
                    id,
                    Instant.now().getEpochSecond());
        });
        listeners.execute(() -> deliver(id));
    }

    private void deliver(UUID publication) {
        try {
            jdbc.update("merge into mailbox values (?, 20)", publication);
            jdbc.update("update publication set done = true where id = ?", publication);
        } catch (RuntimeException e) {
            jdbc.update("insert into mishap values ('letter')");
        }
    }

    private void resubmitLetters() {
        long limit = Instant.now().minusSeconds(300).getEpochSecond();
        jdbc.queryForList("select id from publication where not done and created < ?", UUID.class, limit)
                .forEach(this::deliver);
    }

    /** A poller books each bill. Without a common transaction, its retry books the bill again. */
    @PostMapping("/bills")
    void sendBill() {
        inTransaction(() -> {
            jdbc.update("insert into bill default values");
            jdbc.update("insert into outbox (sent, tries) values (false, 0)");
        });
    }

    private void relayBills() {
        for (int id : jdbc.queryForList("select id from outbox where not sent", Integer.class)) {
            Runnable steps = () -> {
                jdbc.update("update account set cents = cents + 25");
                jdbc.update("update outbox set sent = true where id = ?", id);
            };
            try {
                if (isFixed) {
                    inTransaction(steps);
                } else {
                    steps.run();
                }
            } catch (RuntimeException e) {
                jdbc.update("update outbox set tries = tries + 1, problem = 'failed' where id = ?", id);
                jdbc.update("insert into mishap values ('bill')");
            }
        }
    }

    /** Without the lock, a sale is lost. The request waits before its first statement, and reports errors with the status 200. */
    @PostMapping("/stamps")
    String sellStamp() throws InterruptedException {
        Thread.sleep(2_000);
        try {
            increment("stamp", "sold");
            return "{\"result\": \"sold\"}";
        } catch (RuntimeException e) {
            return "{\"result\": \"unknown\"}";
        }
    }
}
