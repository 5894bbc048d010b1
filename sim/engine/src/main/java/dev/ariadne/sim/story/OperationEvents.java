package dev.ariadne.sim.story;

import com.google.common.collect.ArrayListMultimap;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Iterables;
import com.google.common.collect.ListMultimap;
import com.google.common.collect.Sets;
import dev.ariadne.sim.observe.Contradiction.Position;
import dev.ariadne.sim.world.Activity;
import dev.ariadne.sim.world.Activity.Kind;
import dev.ariadne.sim.world.Chronicle;
import dev.ariadne.sim.world.Event;
import dev.ariadne.sim.world.EventKind;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds the messages and the disk calls of a client's operation. Each result begins with the entries that say most about the operation. */
final class OperationEvents {
    /** The disk calls that change a file or make it durable. */
    private static final ImmutableSet<EventKind> DISK_CHANGES = Sets.immutableEnumSet(
            EventKind.WRITE,
            EventKind.SYNC,
            EventKind.SYNC_DIRECTORY,
            EventKind.CREATE,
            EventKind.RENAME,
            EventKind.DELETE);

    private final Chronicle run;
    private final int end;
    private final ListMultimap<Integer, Event> effects = ArrayListMultimap.create();

    /** @param end the number of the last event that can matter */
    OperationEvents(Chronicle run, int end) {
        this.run = run;
        this.end = end;
        if (run.activities().isEmpty()) {
            Iterables.limit(run.events(), end).forEach(event -> effects.put(event.cause(), event));
        }
    }

    /** Returns the events of an operation in a run without machines. A message is represented by its arrival or its loss. */
    List<Event> events(Position invoked, @Nullable Position completed) {
        List<Event> causes = completed == null ? List.of() : causesOfResponse(invoked, completed);
        List<Event> caused = effectsOfRequest(invoked, completed);
        return Stream.of(
                        causes.stream(),
                        caused.stream().filter(event -> event.isOfMessage() && !event.is(EventKind.ARRIVE)),
                        caused.stream(),
                        causes.stream()
                                .flatMap(cause -> effects.get(cause.number()).stream())
                                .filter(event -> DISK_CHANGES.contains(event.type())))
                .flatMap(events -> events)
                .distinct()
                .toList();
    }

    /**
     * Follows the response back to a message of its own client. If a server has acknowledged the wrong request, that message precedes the invocation.
     * A timer before the invocation ends the search, because periodic timers lead back to the start of the run.
     */
    private List<Event> causesOfResponse(Position invoked, Position completed) {
        List<Event> found = new ArrayList<>();
        for (int number = completed.cause(); number > 0; ) {
            Event event = run.events().get(number - 1);
            boolean isEarlier = number <= invoked.events();
            if (isEarlier && (!event.isOfMessage() || event.object() == invoked.process())) {
                break;
            } else if (event.is(EventKind.ARRIVE)) {
                found.add(event);
            } else if (event.is(EventKind.SEND) && event.subject() == invoked.process() && isEarlier) {
                break;
            }
            number = event.cause();
        }
        return found;
    }

    /** Follows the client's first messages, nearest effects first. It follows no timer, and nothing that the client does after the completion. */
    private List<Event> effectsOfRequest(Position invoked, @Nullable Position completed) {
        int last = Math.min(end, completed == null ? end : completed.events());
        List<Event> sent = run.events().subList(Math.min(invoked.events(), last), last).stream()
                .takeWhile(event -> event.time() == invoked.time() || invoked.process() != 0)
                .filter(event -> event.is(EventKind.SEND))
                .filter(event -> event.subject() == invoked.process() || invoked.process() == 0)
                .toList();
        ArrayDeque<Event> left = sent.stream()
                .takeWhile(event -> event.cause() == sent.get(0).cause())
                .collect(Collectors.toCollection(ArrayDeque::new));
        List<Event> found = new ArrayList<>();
        while (!left.isEmpty()) {
            Event event = left.remove();
            boolean isSend = event.is(EventKind.SEND);
            if (isSend) {
                lossAtOnce(event).forEach(found::add);
            } else if (event.isOfMessage() || DISK_CHANGES.contains(event.type())) {
                found.add(event);
            }
            boolean isAtClient = !isSend && event.object() == sent.get(0).subject();
            for (Event effect : effects.get(event.number())) {
                boolean isOwn = !isAtClient || effect.number() <= last;
                boolean isLossAtOnce = !isSend
                        && effect.isOfMessage()
                        && effect.subject() == event.object()
                        && !effect.is(EventKind.SEND);
                if (isOwn && !isLossAtOnce && !effect.is(EventKind.TIMER)) {
                    left.add(effect);
                }
            }
        }
        return found;
    }

    /** Returns the event in which the network drops a message as it is sent. That event has the same cause as the sending. */
    private Stream<Event> lossAtOnce(Event send) {
        return run.events().stream()
                .skip(send.number())
                .limit(1)
                .filter(next -> next.isOfMessage() && !next.is(EventKind.SEND) && !next.is(EventKind.ARRIVE))
                .filter(next -> next.time() == send.time() && next.subject() == send.subject());
    }

    /** Returns the activities of an operation on machines: the client's messages, and what each server thread did between a request and its response. */
    List<Activity> activities(Position invoked, @Nullable Position completed) {
        List<Activity> during = run.activities()
                .subList(
                        invoked.activities(),
                        completed == null ? run.activities().size() : completed.activities());
        List<Activity> ofMachine = during.stream()
                .filter(each -> each.machine() == invoked.process())
                .filter(each -> each.kind().isEffect() || each.kind() == Kind.SYNC || each.kind() == Kind.TIMEOUT)
                .toList();
        List<Activity> ofThread = ofMachine.stream()
                .filter(each -> each.origin().thread().equals(invoked.thread()))
                .toList();
        // A client library may use its own threads for the network.
        List<Activity> ofClient = ofThread.isEmpty() ? ofMachine : ofThread;
        Set<Long> connections = ofClient.stream()
                .filter(each -> each.kind() == Kind.REQUEST)
                .map(Activity::id)
                .collect(ImmutableSet.toImmutableSet());
        Set<Activity> found = new LinkedHashSet<>(ofClient);
        Map<Integer, String> handlers = new LinkedHashMap<>();
        for (Activity each : during) {
            boolean isWithClient = each.peer() == invoked.process() && connections.contains(each.id());
            if (isWithClient && each.kind() == Kind.RECEIVE) {
                handlers.put(each.machine(), each.origin().thread());
            } else if (isWithClient && each.kind().isEffect()) {
                found.add(each);
                handlers.remove(each.machine());
            } else if (each.origin().thread().equals(handlers.get(each.machine()))
                    && (each.kind().isEffect() || each.kind() == Kind.SYNC)) {
                found.add(each);
            }
        }
        return found.stream()
                .sorted(Comparator.comparing(
                        each -> each.machine() != invoked.process() && each.peer() != invoked.process()))
                .toList();
    }
}
