package programs;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.HttpURLConnection;
import java.net.URL;
import java.nio.charset.StandardCharsets;

/** Puts and gets pages with {@code HttpURLConnection}, and retries each request until it succeeds. */
public final class UrlClient {
    private UrlClient() {}

    public static void main(String[] arguments) throws InterruptedException {
        int count = Integer.parseInt(arguments[1]);
        for (int i = 0; i < count; i++) {
            String page = arguments[0] + "/" + i;
            while (!exchange(page, "text " + i)) {
                Thread.sleep(100);
            }
        }
        System.out.println("all " + count);
    }

    private static boolean exchange(String page, String text) {
        try {
            HttpURLConnection put = open(page);
            put.setRequestMethod("PUT");
            put.setDoOutput(true);
            try (OutputStream out = put.getOutputStream()) {
                out.write(text.getBytes(StandardCharsets.UTF_8));
            }
            if (put.getResponseCode() != 204) {
                throw new AssertionError("put: " + put.getResponseCode());
            }
            try (InputStream in = open(page).getInputStream()) {
                String found = new String(in.readAllBytes(), StandardCharsets.UTF_8);
                if (!found.equals(text)) {
                    throw new AssertionError("put " + text + ", got " + found);
                }
            }
            return true;
        } catch (IOException e) {
            System.out.println(page + ": " + e);
            return false;
        }
    }

    private static HttpURLConnection open(String page) throws IOException {
        HttpURLConnection connection = (HttpURLConnection) new URL(page).openConnection();
        connection.setConnectTimeout(1_000);
        connection.setReadTimeout(1_000);
        return connection;
    }
}
