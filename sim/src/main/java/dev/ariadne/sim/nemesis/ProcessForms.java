package dev.ariadne.sim.nemesis;

import dev.ariadne.sim.nemesis.FaultText.Form;
import java.util.List;

/** The plan syntax of process, clock and custom faults. */
final class ProcessForms {
    static final List<Form<?>> ALL = List.of(
            new Form<>(
                    "crash",
                    Fault.Crash.class,
                    f -> new FaultFields()
                            .put("node", f.node())
                            .put("kind", f.kind())
                            .put("down", f.downNanos()),
                    in -> new Fault.Crash(in.number("node"), in.crash("kind"), in.nanos("down"))),
            new Form<>(
                    "crash-in-call",
                    Fault.CrashInCall.class,
                    f -> new FaultFields()
                            .put("node", f.node())
                            .put("call", f.call())
                            .put("count", f.count())
                            .put("permille", f.perMille())
                            .put("kind", f.kind())
                            .put("down", f.downNanos()),
                    in -> new Fault.CrashInCall(
                            in.number("node"),
                            in.call("call"),
                            in.number("count"),
                            in.number("permille"),
                            in.crash("kind"),
                            in.nanos("down"))),
            new Form<>(
                    "crash-in-recovery",
                    Fault.CrashInRecovery.class,
                    f -> new FaultFields()
                            .put("node", f.node())
                            .put("count", f.count())
                            .put("permille", f.perMille())
                            .put("kind", f.kind())
                            .put("down", f.downNanos()),
                    in -> new Fault.CrashInRecovery(
                            in.number("node"),
                            in.number("count"),
                            in.number("permille"),
                            in.crash("kind"),
                            in.nanos("down"))),
            new Form<>(
                    "stop",
                    Fault.Stop.class,
                    f -> new FaultFields().put("node", f.node()).put("down", f.downNanos()),
                    in -> new Fault.Stop(in.number("node"), in.nanos("down"))),
            new Form<>(
                    "stop-target",
                    Fault.StopTarget.class,
                    f -> new FaultFields().put("target", f.target()).put("down", f.downNanos()),
                    in -> new Fault.StopTarget(in.word("target"), in.nanos("down"))),
            new Form<>(
                    "restart",
                    Fault.Restart.class,
                    f -> new FaultFields().put("node", f.node()),
                    in -> new Fault.Restart(in.number("node"))),
            new Form<>(
                    "power-loss",
                    Fault.PowerLoss.class,
                    f -> new FaultFields().put("down", f.downNanos()),
                    in -> new Fault.PowerLoss(in.nanos("down"))),
            new Form<>(
                    "rolling-restart",
                    Fault.RollingRestart.class,
                    f -> new FaultFields().put("down", f.downNanos()).put("gap", f.gapNanos()),
                    in -> new Fault.RollingRestart(in.nanos("down"), in.nanos("gap"))),
            new Form<>(
                    "pause",
                    Fault.Pause.class,
                    f -> new FaultFields().put("node", f.node()).put("for", f.nanos()),
                    in -> new Fault.Pause(in.number("node"), in.nanos("for"))),
            new Form<>(
                    "slow-cpu",
                    Fault.SlowCpu.class,
                    f -> new FaultFields()
                            .put("node", f.node())
                            .put("factor", f.factor())
                            .put("event", f.eventNanos())
                            .put("for", f.nanos()),
                    in -> new Fault.SlowCpu(
                            in.number("node"), in.number("factor"), in.nanos("event"), in.nanos("for"))),
            new Form<>(
                    "drift",
                    Fault.Drift.class,
                    f -> new FaultFields()
                            .put("node", f.node())
                            .put("ppm", f.ppm())
                            .put("for", f.nanos()),
                    in -> new Fault.Drift(in.number("node"), in.nanos("ppm"), in.nanos("for"))),
            new Form<>(
                    "skip-clock",
                    Fault.SkipClock.class,
                    f -> new FaultFields().put("node", f.node()).put("by", f.nanos()),
                    in -> new Fault.SkipClock(in.number("node"), in.nanos("by"))),
            new Form<>(
                    "set-clock",
                    Fault.SetClock.class,
                    f -> new FaultFields().put("node", f.node()).put("by", f.nanos()),
                    in -> new Fault.SetClock(in.number("node"), in.nanos("by"))),
            new Form<>(
                    "deploy",
                    Fault.Deploy.class,
                    f -> new FaultFields()
                            .put("rollout", f.rollout())
                            .put("node", f.node())
                            .put("program", f.program())
                            .put("back", f.isBack())
                            .put("down", f.downNanos())
                            .put("gap", f.gapNanos()),
                    in -> new Fault.Deploy(
                            in.number("rollout"),
                            in.number("node"),
                            in.word("program"),
                            in.flag("back"),
                            in.nanos("down"),
                            in.nanos("gap"))),
            new Form<>(
                    "at-step",
                    Fault.AtStep.class,
                    f -> new FaultFields()
                            .put("node", f.node())
                            .put("step", f.step())
                            .put("nth", f.nth())
                            .last(FaultText.write(f.fault())),
                    in -> new Fault.AtStep(
                            in.number("node"), in.word("step"), in.nanos("nth"), FaultText.read(in.last()))),
            new Form<>(
                    "custom",
                    Fault.Custom.class,
                    f -> new FaultFields()
                            .put("name", f.name())
                            .put("node", f.node())
                            .put("for", f.nanos()),
                    in -> new Fault.Custom(in.word("name"), in.number("node"), in.nanos("for"))));

    private ProcessForms() {}
}
