package dev.ariadne.sim.workload.http;

import com.google.common.base.Ascii;
import com.google.common.base.Splitter;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Parses the attribute {@code Expires} by RFC 6265, section 5.1.1. */
final class CookieDate {
    private static final String MONTHS = "jan|feb|mar|apr|may|jun|jul|aug|sep|oct|nov|dec";
    private static final Splitter TOKENS = Splitter.onPattern("[\\t -/;-@\\[-`{-~]");
    private static final Pattern TIME = Pattern.compile("(\\d\\d?):(\\d\\d?):(\\d\\d?)(?!\\d)");
    private static final Pattern DAY = Pattern.compile("\\d\\d?(?!\\d)");
    private static final Pattern MONTH = Pattern.compile(MONTHS);
    private static final Pattern YEAR = Pattern.compile("\\d{2,4}(?!\\d)");

    private CookieDate() {}

    /** Returns nothing for an incomplete or impossible date. */
    static Optional<Instant> parse(String text) {
        Matcher time = null;
        int day = -1;
        int month = -1;
        int year = -1;
        for (String token : TOKENS.split(Ascii.toLowerCase(text))) {
            Matcher field = TIME.matcher(token);
            if (time == null && field.lookingAt()) {
                time = field;
            } else if (day < 0 && field.usePattern(DAY).lookingAt()) {
                day = Integer.parseInt(field.group());
            } else if (month < 0 && field.usePattern(MONTH).lookingAt()) {
                month = MONTHS.indexOf(field.group()) / 4 + 1;
            } else if (year < 0 && field.usePattern(YEAR).lookingAt()) {
                year = Integer.parseInt(field.group());
                year += year < 70 ? 2000 : year < 100 ? 1900 : 0;
            }
        }
        if (time == null || year < 1601) {
            return Optional.empty();
        }
        try {
            return Optional.of(
                    LocalDateTime.of(year, month, day, numberOf(time, 1), numberOf(time, 2), numberOf(time, 3))
                            .toInstant(ZoneOffset.UTC));
        } catch (DateTimeException impossible) {
            return Optional.empty();
        }
    }

    private static int numberOf(Matcher time, int group) {
        return Integer.parseInt(time.group(group));
    }
}
