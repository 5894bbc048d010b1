package org.springframework.web;

import static java.time.Duration.ofMinutes;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.junit.SimTest;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import org.springframework.web.server.WebSession;
import org.springframework.web.server.session.InMemoryWebSessionStore;

class InMemorySessionTest {
    private static final Clock START = Clock.fixed(Instant.EPOCH, ZoneOffset.UTC);

    @SimTest(strict = true)
    void session_is_stored_only_under_its_current_id(Sim sim) {
        sim.workload("app", id -> {
                    InMemoryWebSessionStore store = newStore();
                    WebSession session = newSession(store, id);
                    Runnable request = () -> use(store, session);
                    race(request, request, request);
                    assertThat(store.getSessions().keySet()).as("stored IDs").containsExactly(session.getId());
                    assertThat(store.retrieveSession(session.getId()).block())
                            .as("retrieved session")
                            .isSameAs(session);
                    assertThat(session.getAttributes()).as("attributes").containsEntry("user", id);
                    session.invalidate().block();
                    assertThat(store.getSessions()).as("sessions after logout").isEmpty();
                })
                .threads(1);
        sim.run();
    }

    @SimTest(strict = true)
    void invalidated_and_idle_sessions_end_while_active_sessions_remain(Sim sim) {
        sim.workload("app", id -> {
                    InMemoryWebSessionStore store = newStore();
                    store.setMaxSessions(8);
                    WebSession idle = newSession(store, "idle");
                    WebSession active = newSession(store, "active");
                    store.setClock(Clock.offset(START, ofMinutes(20)));
                    store.updateLastAccessTime(active).block();
                    WebSession leaving = newSession(store, id);
                    String firstId = leaving.getId();
                    race(
                            () -> leaving.invalidate().block(),
                            () -> {
                                try {
                                    use(store, leaving);
                                } catch (IllegalStateException rejected) {
                                    assertThat(leaving.isExpired())
                                            .as("only an invalidated session rejects a call")
                                            .isTrue();
                                }
                            },
                            () -> store.setClock(Clock.offset(START, ofMinutes(40))),
                            () -> use(store, active));
                    assertThat(leaving.isExpired())
                            .as("the invalidated session has expired")
                            .isTrue();
                    for (String ended : List.of(firstId, leaving.getId(), idle.getId())) {
                        assertThat(store.retrieveSession(ended).block())
                                .as("ended session")
                                .isNull();
                    }
                    store.removeExpiredSessions();
                    assertThat(store.getSessions().keySet())
                            .as("IDs after cleanup")
                            .containsExactly(active.getId());
                })
                .threads(1);
        sim.run();
    }

    private static void use(InMemoryWebSessionStore store, WebSession session) {
        switch (ThreadLocalRandom.current().nextInt(6)) {
            case 0, 1 -> session.changeSessionId().block();
            case 2 ->
                store.retrieveSession(session.getId())
                        .flatMap(store::updateLastAccessTime)
                        .block();
            case 3 -> store.removeExpiredSessions();
            case 4 -> session.start();
            default -> session.getAttributes().put("cart", "book");
        }
        session.save().block();
    }

    private static InMemoryWebSessionStore newStore() {
        InMemoryWebSessionStore store = new InMemoryWebSessionStore();
        store.setClock(START);
        return store;
    }

    private static WebSession newSession(InMemoryWebSessionStore store, String user) {
        WebSession session = store.createWebSession().block();
        session.setMaxIdleTime(ofMinutes(30));
        session.getAttributes().put("user", user);
        session.save().block();
        return session;
    }

    private static void race(Runnable... tasks) {
        CompletableFuture<Void> start = new CompletableFuture<>();
        List<CompletableFuture<Void>> results = new ArrayList<>();
        for (Runnable task : tasks) {
            results.add(CompletableFuture.runAsync(
                    () -> {
                        start.join();
                        task.run();
                    },
                    work -> new Thread(work).start()));
        }
        start.complete(null);
        results.forEach(CompletableFuture::join);
    }
}
