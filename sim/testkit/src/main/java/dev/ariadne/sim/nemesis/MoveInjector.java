package dev.ariadne.sim.nemesis;

import dev.ariadne.sim.nemesis.AdversaryMoves.Move;
import dev.ariadne.sim.nemesis.HandlerShape.Handled;
import dev.ariadne.sim.nemesis.Plan.TimedFault;
import dev.ariadne.sim.world.World;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** Injects the moves of the {@link Adversary} and of the {@link MovingOutage} as plan lines, and charges them to the {@link FaultPace}. */
final class MoveInjector {
    private final World world;
    private final FaultPace pace;
    private final BooleanSupplier isWindowOpen;
    private final BiConsumer<@Nullable String, TimedFault> inject;

    /** The time of the latest fault. No later line of the plan is earlier, so that the plan lists the faults in their order. */
    private long latest;

    /** The handler of the latest move that had one, and the time of its plan lines. */
    private @Nullable Trigger trigger;

    private record Trigger(Handled handler, long from) {}

    /** @param inject receives the kind under which a line is counted, and the line */
    MoveInjector(
            World world,
            FaultPace pace,
            BooleanSupplier isWindowOpen,
            BiConsumer<@Nullable String, TimedFault> inject) {
        this.world = world;
        this.pace = pace;
        this.isWindowOpen = isWindowOpen;
        this.inject = inject;
        latest = world.now() + 1;
    }

    boolean hasFaultsLeft() {
        return pace.hasFaultsLeft() && isWindowOpen.getAsBoolean();
    }

    /** Returns whether a move may begin now, although no fault is due. */
    boolean mayInject() {
        return world.now() >= latest && !pace.isCalm() && hasFaultsLeft();
    }

    boolean hasJustInjected() {
        return world.now() == latest;
    }

    /** Returns the time at which a move begins: at the handler, or at once if the handler is null. */
    long startAt(@Nullable Handled handler) {
        return handler == null ? world.now() + 1 : world.now();
    }

    /** Returns the plan line for each line of the move. */
    List<TimedFault> inject(Move move, @Nullable Handled handler) {
        String kind = move.kind();
        TimedFault counted = kind == null ? null : FaultCounts.principal(kind, move.lines());
        List<TimedFault> lines = new ArrayList<>();
        for (TimedFault line : move.lines()) {
            Fault fault = pace.withinSeries(line.fault());
            TimedFault planned = handler != null && line.at() == world.now()
                    ? atHandler(handler, fault)
                    : new TimedFault(line.at(), fault);
            inject.accept(line.equals(counted) ? kind : null, planned);
            lines.add(planned);
        }
        latest = startAt(handler);
        pace.spendFault();
        return lines;
    }

    /** The line begins well before its handler, so that it tolerates a shifted run. All lines of one handler begin together. */
    private TimedFault atHandler(Handled handler, Fault fault) {
        if (trigger == null || !trigger.handler.equals(handler)) {
            long halfway = handler.previous() + (world.now() - handler.previous() + 1) / 2;
            trigger = new Trigger(handler, Math.max(latest, halfway));
        }
        return new TimedFault(trigger.from, new Fault.AtHandler(handler.node(), handler.shape().text, fault));
    }
}
