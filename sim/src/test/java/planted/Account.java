package planted;

import java.io.IOException;
import java.util.HashMap;
import java.util.Map;

/** Accepts deposits such as {@code deposit-1 10}. Unless it is corrected, it applies a retried deposit again. */
public final class Account {
    private final boolean isCorrected;
    private final Map<String, String> responses = new HashMap<>();
    private long balance;

    private Account(boolean isCorrected) {
        this.isCorrected = isCorrected;
    }

    public static void main(String[] arguments) throws IOException {
        Lines.serve(new Account(Boolean.parseBoolean(arguments[0]))::handle);
    }

    private synchronized String handle(String request) {
        if (request.equals("balance")) {
            return Long.toString(balance);
        }
        String earlier = responses.get(request);
        if (isCorrected && earlier != null) {
            return earlier;
        }
        balance += Long.parseLong(request.substring(request.indexOf(' ') + 1));
        responses.put(request, "balance " + balance);
        return "balance " + balance;
    }
}
