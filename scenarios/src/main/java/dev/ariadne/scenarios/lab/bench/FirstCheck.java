package dev.ariadne.scenarios.lab.bench;

import java.io.IOException;
import java.io.InputStream;
import java.lang.ProcessBuilder.Redirect;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;

/** Measures how long it takes to check a history in a newly started JVM. Most histories are checked that way. */
final class FirstCheck {
    private FirstCheck() {}

    /** Returns the milliseconds of processor time that the check takes in a new JVM of the same kind. */
    static double millis(int transactions, boolean skew) throws IOException {
        Process process = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:+UseParallelGC",
                        "-cp",
                        System.getProperty("java.class.path"),
                        FirstCheck.class.getName(),
                        Integer.toString(transactions),
                        Boolean.toString(skew))
                .redirectError(Redirect.INHERIT)
                .start();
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
