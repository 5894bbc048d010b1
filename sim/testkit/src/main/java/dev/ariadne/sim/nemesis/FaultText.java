package dev.ariadne.sim.nemesis;

import com.google.common.collect.Maps;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Reads and writes a fault as a name followed by all its fields, as {@code key=value} in any order. */
final class FaultText {
    private FaultText() {}

    static String write(Fault fault) {
        return write(fault, key -> true);
    }

    /** Writes only the fields whose keys the filter accepts. */
    static String write(Fault fault, Predicate<String> filter) {
        FaultFields fields = new FaultFields();
        Maps.filterKeys(FaultForm.fieldsOf(fault), filter::test).forEach(fields::put);
        return FaultForm.of(fault).name() + fields;
    }

    /** Returns the name of a fault's kind, including the type of disk call if it has one. */
    static String kind(Fault fault) {
        String name = FaultForm.of(fault).name();
        if (fault instanceof Fault.FailDisk f) {
            return name + " call=" + f.call();
        } else if (fault instanceof Fault.ShortTransfers f) {
            return name + " call=" + f.call();
        }
        return name;
    }

    /** @throws IllegalArgumentException with the reason, if the text is invalid */
    static Fault read(String text) {
        FaultFields.checkNesting(text);
        String[] words = text.split(" ", -1);
        for (FaultForm form : FaultFamilies.forms()) {
            if (form.name().equals(words[0])) {
                FaultFields fields = FaultFields.parse(List.of(words).subList(1, words.length));
                Fault fault = form.create(fields::take);
                fields.checkAllUsed();
                return fault;
            }
        }
        String known = FaultFamilies.forms().stream().map(FaultForm::name).collect(Collectors.joining(", "));
        throw new IllegalArgumentException("there is no fault '" + words[0] + "', but " + known);
    }
}
