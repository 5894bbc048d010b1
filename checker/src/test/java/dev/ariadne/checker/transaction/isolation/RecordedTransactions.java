package dev.ariadne.checker.transaction.isolation;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.ariadne.checker.transaction.history.ObjectKind;
import dev.ariadne.checker.transaction.model.ConsistencyModel;
import dev.ariadne.checker.transaction.workload.WorkloadOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * A recorded history of transactions with its known verdict, as listed in the table in the directory
 * {@code transactions} next to the recorded histories.
 */
record RecordedTransactions(Path path, String form, String model, String strongest, String anomalies, String options) {
    /** Returns all histories with one of the given models. The test is skipped if they are missing. */
    static List<RecordedTransactions> all(String... models) throws IOException {
        Path directory = Path.of(System.getProperty("checker.histories", "no property checker.histories"))
                .resolveSibling("transactions");
        Path table = directory.resolve("expected.tsv");
        assumeTrue(Files.exists(table), "no recorded transactions: there is no " + table.toAbsolutePath());
        return Files.readAllLines(table).stream()
                .skip(1)
                .map(line -> line.split("\t", -1))
                .filter(cell -> Set.of(models).contains(cell[2]))
                .map(cell -> new RecordedTransactions(
                        directory.resolve(cell[0]), cell[1], cell[2], cell[3], cell[4], cell[6]))
                .toList();
    }

    ObjectKind kind() {
        return model.equals("list-append") ? ObjectKind.LIST_APPEND : ObjectKind.RW_REGISTER;
    }

    /** Returns the level that the table specifies. */
    ConsistencyModel level() {
        for (String option : options.split(" ", -1)) {
            if (option.startsWith("consistency-models=")) {
                return ConsistencyModel.named(option.substring(option.indexOf('=') + 1));
            }
        }
        return ConsistencyModel.STRICT_SERIALIZABLE;
    }

    WorkloadOptions workloadOptions() {
        boolean negative = options.contains("allow-negative-balances=true");
        Integer groupSize = options.startsWith("group-size=") ? Integer.valueOf(options.substring(11)) : null;
        return new WorkloadOptions(negative, null, false, groupSize);
    }

    /** Formats models as in the table: {@code none}, or names joined by a plus sign. */
    static Set<String> names(Set<ConsistencyModel> models) {
        Set<String> names = new TreeSet<>();
        models.forEach(model -> names.add(model.title()));
        return names.isEmpty() ? Set.of("none") : names;
    }

    @Override
    public String toString() {
        return path.getParent().getFileName() + "/" + path.getFileName();
    }
}
