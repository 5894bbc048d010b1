package dev.ariadne.sim.nemesis;

import dev.ariadne.sim.nemesis.FaultText.Form;
import java.util.List;

/** The plan syntax of the lines that name a code site. */
final class SiteForms {
    static final List<Form<?>> ALL = List.of(
            new Form<>(
                    "hold",
                    Fault.Hold.class,
                    f -> site(f.node(), f.site(), f.nth()).put("for", f.nanos()),
                    in -> new Fault.Hold(in.number("node"), in.word("site"), in.nanos("nth"), in.nanos("for"))),
            new Form<>(
                    "wake-up",
                    Fault.WakeUp.class,
                    f -> site(f.node(), f.site(), f.nth()),
                    in -> new Fault.WakeUp(in.number("node"), in.word("site"), in.nanos("nth"))),
            new Form<>(
                    "at-site",
                    Fault.AtSite.class,
                    f -> site(f.node(), f.site(), f.nth()).last(FaultText.write(f.fault())),
                    in -> new Fault.AtSite(
                            in.number("node"), in.word("site"), in.nanos("nth"), FaultText.read(in.last()))));

    private SiteForms() {}

    private static FaultFields site(int node, String site, long nth) {
        return new FaultFields().put("node", node).put("site", site).put("nth", nth);
    }
}
