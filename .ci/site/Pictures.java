package dev.ariadne.scenarios.live;

import java.awt.image.BufferedImage;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import javax.imageio.ImageIO;

/** Takes one picture for the script {@code pictures}. The class is in the package of the tests' {@link Browser}, which it uses. */
final class Pictures {
    private static final int WIDTH = 1280;
    private static final int MARGIN = 8;
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final String LEADER = "document.querySelector('tr[data-role=leader]')";

    private Pictures() {}

    /** The arguments are a temporary folder, the picture to write, and the page of a failure. Without a page, the picture shows the demo. */
    public static void main(String[] arguments) throws Exception {
        Path folder = Path.of(arguments[0]);
        Path picture = Path.of(arguments[1]);
        if (arguments.length == 2) {
            captureDemo(folder, picture);
            return;
        }
        try (Browser browser = open(folder, Path.of(arguments[2]).toUri().toString())) {
            browser.showOn(WIDTH, 1200, false);
            await(browser, "document.querySelector('#charts > *')");
            save(browser, ".legend", picture);
        }
    }

    /** Turns on stale reads and cuts off the leader, so that the checker finds a violation. */
    private static void captureDemo(Path folder, Path picture) throws Exception {
        try (Demo demo = new Demo(new LiveCluster(folder.resolve("nodes"), 3))) {
            demo.start();
            try (DemoServer server = new DemoServer(demo, 0);
                    Browser browser = open(folder, server.url())) {
                browser.showOn(WIDTH, 1420, false);
                await(browser, LEADER);
                browser.click("stale-switch");
                await(browser, LEADER + " && Number($('count').textContent.replaceAll(',', '')) > 4000");
                browser.click("cut-" + browser.evaluate(LEADER + ".dataset.node"));
                await(browser, "!$('violation').hidden && now.perSecond > 100");
                save(browser, "#logs", picture);
            }
        }
    }

    private static Browser open(Path folder, String url) throws Exception {
        String chromium =
                Browser.executable().orElseThrow(() -> new IllegalStateException("Chromium is not on the PATH"));
        return new Browser(chromium, folder.resolve("browser"), url, "--hide-scrollbars");
    }

    private static void await(Browser browser, String condition) throws Exception {
        Instant deadline = Instant.now().plus(TIMEOUT);
        while (!Boolean.TRUE.equals(browser.evaluate("Boolean(" + condition + ")"))) {
            if (Instant.now().isAfter(deadline)) {
                throw new IllegalStateException("Timed out while waiting for " + condition);
            }
            Thread.sleep(100);
        }
    }

    /** Saves the page from its top to the element that the selector names. */
    private static void save(Browser browser, String selector, Path picture) throws Exception {
        browser.evaluate("scrollTo(0, 0)");
        browser.screenshot(picture);
        Number bottom =
                (Number) browser.evaluate("document.querySelector('" + selector + "').getBoundingClientRect().bottom");
        BufferedImage page = ImageIO.read(picture.toFile());
        int height = Math.min(page.getHeight(), bottom.intValue() + MARGIN);
        ImageIO.write(page.getSubimage(0, 0, page.getWidth(), height), "png", picture.toFile());
    }
}
