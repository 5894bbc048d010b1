package dev.ariadne.sim.nemesis;

import java.util.Comparator;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** Finds the {@link FaultFamily} of a kind or of a fault. */
final class FaultFamilies {
    /** Saved seeds and the sweep depend on this order. */
    static final List<FaultFamily> ALL = List.of(
            new ProcessFamily(),
            new NetworkFamily(),
            new DiskFamily(),
            new ClockFamily(),
            new SiteFamily(),
            new ProgramFamily());

    private static final Map<FaultKind, FaultFamily> BY_KIND = new EnumMap<>(FaultKind.class);
    private static final Map<Class<?>, FaultFamily> BY_TYPE = new LinkedHashMap<>();
    private static final Map<Class<?>, FaultForm> FORMS = new LinkedHashMap<>();

    static {
        for (FaultFamily family : ALL) {
            for (KindInfo info : family.kinds()) {
                BY_KIND.put(info.kind(), family);
            }
            for (FaultForm form : family.forms()) {
                BY_TYPE.put(form.type(), family);
                FORMS.put(form.type(), form);
            }
        }
    }

    private static final List<KindInfo> KINDS = ALL.stream()
            .flatMap(family -> family.kinds().stream())
            .sorted(Comparator.comparing(KindInfo::usual))
            .toList();

    private FaultFamilies() {}

    static FaultFamily of(FaultKind kind) {
        return Objects.requireNonNull(BY_KIND.get(kind));
    }

    static FaultFamily of(Fault fault) {
        return Objects.requireNonNull(BY_TYPE.get(fault.getClass()));
    }

    static List<KindInfo> kinds() {
        return KINDS;
    }

    static List<FaultForm> forms() {
        return List.copyOf(FORMS.values());
    }

    static FaultForm formOf(Fault fault) {
        return Objects.requireNonNull(FORMS.get(fault.getClass()));
    }
}
