package planted;

import java.io.IOException;
import java.util.List;

/** Transfers money between two accounts. Unless it is corrected, it locks the source first, whichever account that is. */
public final class Bank {
    private static final class Balance {
        long amount = 100;
    }

    private Bank() {}

    public static void main(String[] arguments) throws IOException {
        boolean isCorrected = Boolean.parseBoolean(arguments[0]);
        List<Balance> accounts = List.of(new Balance(), new Balance());
        Lines.serve(request -> {
            int source = Integer.parseInt(request.substring("transfer from ".length()));
            int first = isCorrected ? 0 : source;
            synchronized (accounts.get(first)) { // cause: first lock
                Thread.sleep(1); // checks for fraud
                synchronized (accounts.get(1 - first)) { // cause: second lock
                    accounts.get(source).amount--;
                    accounts.get(1 - source).amount++;
                    return "left " + accounts.get(source).amount;
                }
            }
        });
    }
}
