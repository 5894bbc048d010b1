package dev.ariadne.scenarios.live;

import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;
import dev.ariadne.checker.edn.JsonParser;
import dev.ariadne.checker.edn.JsonWriter;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.net.http.WebSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** A page in headless Chromium, controlled through the DevTools protocol. */
final class Browser implements AutoCloseable {
    private static final String ANNOUNCEMENT = "DevTools listening on ws://";

    /** Only ends the wait for a dead browser, so it must be long enough for a very busy computer. */
    private static final long SECONDS_MAX = 300;

    private static final int DELETIONS_MAX = 100;

    private final Path profile;
    private final Process process;
    private final HttpClient http = HttpClient.newHttpClient();
    private final WebSocket socket;
    private final Map<Long, CompletableFuture<Map<?, ?>>> asked = new ConcurrentHashMap<>();
    private long commands;

    /** Returns the Chromium executable on the PATH, if there is one. */
    static Optional<String> executable() {
        return Stream.of(System.getenv("PATH").split(":", -1))
                .flatMap(directory -> Stream.of("chromium", "chromium-browser", "google-chrome")
                        .map(name -> Path.of(directory, name)))
                .filter(Files::isExecutable)
                .map(Path::toString)
                .findFirst();
    }

    /** Opens a page. The browser keeps its profile in {@code directory}, which {@link #close} deletes. */
    Browser(String executable, Path directory, String url, String... flags) throws Exception {
        List<String> command = Stream.concat(
                        Stream.of(
                                executable,
                                "--headless=new",
                                "--no-sandbox",
                                "--disable-gpu",
                                "--disable-background-networking",
                                "--disable-component-update",
                                "--disable-popup-blocking",
                                // Chromium would otherwise look up its maker's hosts at each start.
                                "--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.0.0.1, EXCLUDE localhost",
                                "--disable-dev-shm-usage",
                                "--window-size=1280,1000",
                                "--remote-debugging-port=0",
                                "--remote-allow-origins=*",
                                "--user-data-dir=" + directory),
                        Stream.concat(Stream.of(flags), Stream.of("about:blank")))
                .toList();
        process = new ProcessBuilder(command).redirectErrorStream(true).start();
        profile = directory;
        try {
            socket = connect(awaitAnnouncement());
            navigate(url);
        } catch (Exception | AssertionError e) {
            close();
            throw e;
        }
    }

    /** Opens a file, and waits until a JavaScript condition holds. The timeout of the test ends that wait. */
    static Browser open(Path directory, Path page, String isReady) throws Exception {
        Browser browser =
                new Browser(executable().orElseThrow(), directory, page.toUri().toString());
        try {
            while (!Boolean.TRUE.equals(browser.evaluate(isReady))) {
                Thread.sleep(100);
            }
            return browser;
        } catch (Exception | AssertionError e) {
            browser.close();
            throw e;
        }
    }

    private WebSocket connect(String debugger) throws Exception {
        HttpRequest open = HttpRequest.newBuilder(URI.create("http://" + debugger + "/json/new"))
                .PUT(HttpRequest.BodyPublishers.noBody())
                .build();
        Map<?, ?> page = parse(http.send(open, BodyHandlers.ofString()).body());
        return http.newWebSocketBuilder()
                .buildAsync(URI.create((String) page.get("webSocketDebuggerUrl")), new Answers())
                .get(SECONDS_MAX, TimeUnit.SECONDS);
    }

    private String awaitAnnouncement() throws IOException {
        BufferedReader lines =
                new BufferedReader(new InputStreamReader(process.getInputStream(), StandardCharsets.UTF_8));
        StringBuilder output = new StringBuilder();
        for (String line = lines.readLine(); line != null; line = lines.readLine()) {
            output.append('\n').append(line);
            if (line.startsWith(ANNOUNCEMENT)) {
                String rest = line.substring(ANNOUNCEMENT.length());
                Thread drain = new Thread(() -> lines.lines().forEach(unused -> {}), "browser");
                drain.setDaemon(true);
                drain.start();
                return rest.substring(0, rest.indexOf('/'));
            }
        }
        throw new IOException("the browser did not start:" + output);
    }

    private static Map<?, ?> parse(String json) {
        return (Map<?, ?>) JsonParser.parseOne("DevTools", json);
    }

    /** Loads a page as the address bar does. The response follows the navigation, so no later command can reach the old page. */
    void navigate(String url) throws Exception {
        command("Page.navigate", Map.of("url", url));
    }

    /** Presses Enter in the focused element, with real key events. */
    void pressEnter() throws Exception {
        for (String type : List.of("keyDown", "keyUp")) {
            command(
                    "Input.dispatchKeyEvent",
                    Map.of("type", type, "key", "Enter", "windowsVirtualKeyCode", 13, "text", "\r"));
        }
    }

    /** Evaluates a JavaScript expression in the page. */
    Object evaluate(String expression) throws Exception {
        Map<?, ?> answer = command("Runtime.evaluate", Map.of("expression", expression, "returnByValue", true));
        if (answer.containsKey("exceptionDetails")) {
            throw new AssertionError(expression + ": " + answer);
        }
        return ((Map<?, ?>) answer.get("result")).get("value");
    }

    /** Clicks the centre of an element with real mouse events. */
    void click(String id) throws Exception {
        String rectangle =
                "(() => { const e = document.getElementById('" + id + "'); e.scrollIntoView({block: 'center'}); const"
                        + " r = e.getBoundingClientRect(); return (r.x +"
                        + " r.width / 2) + ' ' + (r.y + r.height / 2);"
                        + " })()";
        String[] at = ((String) evaluate(rectangle)).split(" ", -1);
        for (String type : List.of("mousePressed", "mouseReleased")) {
            command(
                    "Input.dispatchMouseEvent",
                    Map.of(
                            "type",
                            type,
                            "x",
                            Double.parseDouble(at[0]),
                            "y",
                            Double.parseDouble(at[1]),
                            "button",
                            "left",
                            "clickCount",
                            1));
        }
    }

    /** Emulates a screen size and a light or dark colour scheme. */
    void showOn(int width, int height, boolean isDark) throws Exception {
        command(
                "Emulation.setDeviceMetricsOverride",
                Map.of("width", width, "height", height, "deviceScaleFactor", 1, "mobile", false));
        Map<String, String> scheme = Map.of("name", "prefers-color-scheme", "value", isDark ? "dark" : "light");
        command("Emulation.setEmulatedMedia", Map.of("features", List.of(scheme)));
    }

    /** Saves a screenshot. */
    void screenshot(Path png) throws Exception {
        Map<?, ?> answer = command("Page.captureScreenshot", Map.of("format", "png", "captureBeyondViewport", true));
        Files.write(png, Base64.getDecoder().decode((String) answer.get("data")));
    }

    private Map<?, ?> command(String method, Map<String, ?> parameters) throws Exception {
        long id = ++commands;
        CompletableFuture<Map<?, ?>> answer = new CompletableFuture<>();
        asked.put(id, answer);
        socket.sendText(JsonWriter.print(Map.of("id", id, "method", method, "params", parameters)), true)
                .get(SECONDS_MAX, TimeUnit.SECONDS);
        Map<?, ?> message = answer.get(SECONDS_MAX, TimeUnit.SECONDS);
        if (!message.containsKey("result")) {
            throw new AssertionError(method + ": " + message);
        }
        return (Map<?, ?>) message.get("result");
    }

    private final class Answers implements WebSocket.Listener {
        private final StringBuilder text = new StringBuilder();

        @Override
        public CompletionStage<?> onText(WebSocket from, CharSequence part, boolean last) {
            text.append(part);
            if (last) {
                Map<?, ?> message = parse(text.toString());
                text.setLength(0);
                CompletableFuture<Map<?, ?>> answer = message.get("id") instanceof Long id ? asked.remove(id) : null;
                if (answer != null) {
                    answer.complete(message);
                }
            }
            from.request(1);
            return null;
        }
    }

    @Override
    public void close() {
        // The parent would replace a child that ends before it.
        List<ProcessHandle> children = process.descendants().toList();
        process.destroyForcibly().onExit().join();
        children.forEach(ProcessHandle::destroyForcibly);
        deleteProfile();
    }

    /** A child can still write a file. Waiting for its end could hang, because some containers never reap an orphan. */
    private void deleteProfile() {
        for (int attempt = 1; Files.exists(profile); attempt++) {
            try {
                MoreFiles.deleteRecursively(profile, RecursiveDeleteOption.ALLOW_INSECURE);
            } catch (IOException e) {
                if (attempt >= DELETIONS_MAX) {
                    throw new UncheckedIOException(e);
                }
            }
        }
    }
}
