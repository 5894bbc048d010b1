package dev.ariadne.scenarios.lab.bench;

import dev.ariadne.scenarios.run.Launcher;
import dev.ariadne.sim.engine.run.ChildJvm;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** Measures how long it takes to check a history in a newly started JVM. Most histories are checked that way. */
final class FirstCheck {
    private FirstCheck() {}

    /** Returns the milliseconds of processor time that the check takes in a new JVM of the same kind. */
    static double millis(int transactions, boolean skew) throws IOException {
        List<String> arguments = List.of(Integer.toString(transactions), Boolean.toString(skew));
        Process process = Launcher.startJvm(
                ChildJvm.OWN_HOME, List.of(), Launcher.CLASS_PATH, FirstCheck.class.getName(), arguments);
        try (InputStream in = process.getInputStream()) {
            return Double.parseDouble(new String(in.readAllBytes(), StandardCharsets.US_ASCII).strip());
        }
    }

    public static void main(String[] arguments) {
        SyntheticTransactions shape =
                new SyntheticTransactions(Integer.parseInt(arguments[0]), Boolean.parseBoolean(arguments[1]));
        System.out.println(TransactionTable.check(TransactionTable.history(shape), shape.skew()) / 1e6);
    }
}
