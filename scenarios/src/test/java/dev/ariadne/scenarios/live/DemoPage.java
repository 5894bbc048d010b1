package dev.ariadne.scenarios.live;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;

/** JavaScript conditions on the demo's page, and a way to wait for them. */
final class DemoPage {
    /** Only ends a test that has failed, so it must be long enough for a very busy computer. */
    private static final Duration TIMEOUT = Duration.ofMinutes(3);

    private DemoPage() {}

    static String state(int node, String state) {
        return "document.querySelector('tr[data-node=\"" + node + "\"][data-state=" + state + "]') !== null";
    }

    static String text(String selector, String part) {
        return "document.querySelector('" + selector + "')?.textContent.includes('" + part + "')";
    }

    /** Returns a condition that holds if an element with the given text is completely inside the window. */
    static String shown(String id, String part) {
        return text("#" + id, part) + " && (box => box.height > 0 && box.top >= 0 && box.bottom <= innerHeight + 1)($('"
                + id + "').getBoundingClientRect())";
    }

    static void eventually(Browser browser, String condition) throws Exception {
        Instant deadline = Instant.now().plus(TIMEOUT);
        while (!Boolean.TRUE.equals(browser.evaluate(condition))) {
            if (Instant.now().isAfter(deadline)) {
                throw new AssertionError("timed out: " + condition + "\n"
                        + ((String) browser.evaluate("document.body.innerText")).replaceAll("\\s+", " "));
            }
            Thread.sleep(50);
        }
    }

    /** Clicks a button once it accepts clicks. */
    static void click(Browser browser, String id) throws Exception {
        eventually(
                browser,
                "document.getElementById('" + id + "')?.matches('[aria-disabled=true], [aria-busy=true]') === false");
        browser.click(id);
    }

    /** Sends the form's request through a node. The request is repeated, because it can time out during an election. */
    static void send(Browser browser, String button, int node, String expected) throws Exception {
        browser.evaluate("$('through').value = " + node);
        String response = "";
        for (int tries = 0; tries < 5 && !response.contains(expected); tries++) {
            browser.click(button);
            response = awaitResponse(browser);
        }
        assertThat(response).contains(expected);
    }

    static String awaitResponse(Browser browser) throws Exception {
        eventually(browser, text("#response", "/v1/kv/"));
        return (String) browser.evaluate("$('response').textContent");
    }
}
