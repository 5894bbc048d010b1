package dev.ariadne.sim.text;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** Lays out the lines of a plain-text report. */
public final class Lines {
    public static final int WIDTH = 80;

    /** Aligns a line with the text that follows a time. */
    public static final String INDENT = " ".repeat(10);

    private static final int TEXT_MAX = 200;

    private Lines() {}

    /** Returns a line that begins with a simulated time. A long text is abbreviated. */
    public static String timed(long nanos, String text) {
        return String.format(Locale.ROOT, "%8s  %s", Quantities.seconds(nanos), Abbreviation.middle(text, TEXT_MAX));
    }

    /** Like {@link #timed}, for a text with several lines. */
    public static Stream<String> timedLines(long nanos, String text) {
        return Stream.concat(
                text.lines().limit(1).map(first -> timed(nanos, first)),
                text.lines().skip(1).map(INDENT::concat));
    }

    /** Wraps text without its {@link Secrets} to the given width, between words if possible. */
    public static List<String> wrap(String text, int width) {
        return wrap(text, width, width / 3);
    }

    /** Wraps at the last space that fits and is beyond {@code shortest}. Without such a space, splits the word. */
    public static List<String> wrap(String text, int width, int shortest) {
        List<String> lines = new ArrayList<>();
        String rest = Secrets.mask(text);
        while (rest.length() > width) {
            int space = rest.lastIndexOf(' ', width);
            int at = space > shortest ? space : width;
            lines.add(rest.substring(0, at));
            rest = rest.substring(at).stripLeading();
        }
        lines.add(rest);
        return lines;
    }
}
