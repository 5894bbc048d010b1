package dev.ariadne.sim.suite.run;

import dev.ariadne.sim.engine.settings.BadSettingException;
import dev.ariadne.sim.engine.settings.Options;
import dev.ariadne.sim.engine.settings.ReplayLine;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.machine.Machine;
import dev.ariadne.sim.option.SimOption;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.OffsetDateTime;
import java.time.Year;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.time.zone.ZoneOffsetTransition;
import java.util.ArrayList;
import java.util.IllformedLocaleException;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.TimeZone;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The time zone, the locale and the date of a run. A null component stands for the machine's default, which a replay uses unless it has an option. */
public record Conditions(
        @Nullable String zone,
        @Nullable Locale locale,
        @Nullable Instant date) {
    /** The defaults of a machine. */
    public static final Conditions STANDARD = new Conditions("UTC", Locale.US, Instant.parse("2026-01-01T00:00:00Z"));

    private static final List<String> ZONES = List.of(
            "America/Chicago", "Europe/Berlin", "Asia/Kathmandu", "Pacific/Kiritimati", "Pacific/Pago_Pago", "UTC");

    /** Between them, these locales have a dotless i, a decimal comma, other digits and another calendar. */
    private static final List<String> LOCALES = List.of("tr-TR", "de-DE", "ar-EG", "th-TH", "en-US");

    private static final ZoneId WITH_SUMMER_TIME = ZoneId.of("Europe/Berlin");

    /** Returns the conditions of this JVM. The date is rounded up, so that the files of the build lie in the past. */
    static Conditions ofBuild() {
        return new Conditions(
                TimeZone.getDefault().getID(),
                Locale.getDefault(),
                Instant.now().truncatedTo(ChronoUnit.MINUTES).plusSeconds(60));
    }

    /** Returns these conditions with those that the options set. */
    Conditions with(Options options) {
        return new Conditions(
                parse(
                                options,
                                SimOption.ZONE,
                                "Asia/Tokyo",
                                text -> ZoneId.of(text, ZoneId.SHORT_IDS) instanceof ZoneOffset offset
                                                && !ZoneId.SHORT_IDS.containsKey(text)
                                        ? TimeZone.getTimeZone(offset).getID()
                                        : text)
                        .orElse(zone),
                parse(
                                options,
                                SimOption.LOCALE,
                                "tr-TR",
                                text -> new Locale.Builder()
                                        .setLanguageTag(text.replace('_', '-'))
                                        .build())
                        .orElse(locale),
                parse(options, SimOption.DATE, "2028-02-29T12:00:00Z, between 1970 and 2200", Conditions::parseDate)
                        .orElse(date));
    }

    private static Instant parseDate(String text) {
        OffsetDateTime date = OffsetDateTime.parse(text.contains("T") ? text : text + "T00:00Z");
        if (date.toEpochSecond() < 0 || date.getYear() > 2200) {
            throw new DateTimeException("out of range");
        }
        return date.toInstant();
    }

    private static <T> Optional<T> parse(
            Options options, SimOption option, String example, Function<String, T> parser) {
        Optional<String> text = options.get(option);
        try {
            return text.map(parser);
        } catch (DateTimeException | IllformedLocaleException e) {
            throw new BadSettingException(
                    option + " must be a value such as " + example + ", but is '" + text.orElse("") + "'");
        }
    }

    /** Must be called before the machine starts. */
    void applyTo(Sim sim, Machine machine) {
        if (zone != null) {
            machine.property("user.timezone", zone);
        }
        if (locale != null) {
            machine.property("user.language", locale.getLanguage());
            machine.property("user.country", locale.getCountry());
            machine.property("user.script", locale.getScript());
            machine.property("user.variant", locale.getVariant());
        }
        if (date != null) {
            sim.world().beginAt(Duration.between(Instant.EPOCH, date).toNanos());
        }
    }

    ReplayLine addTo(ReplayLine command) {
        ReplayLine zoned = zone == null ? command : command.with(SimOption.ZONE, zone);
        ReplayLine localized = locale == null ? zoned : zoned.with(SimOption.LOCALE, locale.toLanguageTag());
        return date == null ? localized : localized.with(SimOption.DATE, date.toString());
    }

    /** Returns the conditions that a search tries with a whole suite. Each differs from these in its zone or in its locale. */
    public List<Conditions> otherZonesAndLocales() {
        return Stream.concat(
                        ZONES.stream().map(other -> new Conditions(other, locale, date)),
                        LOCALES.stream().map(other -> new Conditions(zone, Locale.forLanguageTag(other), date)))
                .filter(other -> !other.equals(this))
                .toList();
    }

    /**
     * Returns conditions in which a run begins shortly before a notable instant of the coming years: midnight, the end of a month, of a leap day
     * and of a year, and both changes of summer time.
     */
    public List<Conditions> otherDates(Duration before) {
        Instant now = Objects.requireNonNull(date);
        ZoneId own = TimeZone.getTimeZone(zone).toZoneId();
        LocalDate today = LocalDate.ofInstant(now, own);
        int year = today.getYear() + 1;
        int leapYear = IntStream.iterate(year, next -> next + 1)
                .filter(Year::isLeap)
                .findFirst()
                .orElseThrow();
        List<Conditions> all = new ArrayList<>();
        for (LocalDate next : List.of(
                today.plusDays(2), LocalDate.of(year, 2, 1), LocalDate.of(leapYear, 3, 1), LocalDate.of(year, 1, 1))) {
            all.add(new Conditions(
                    zone, locale, next.atStartOfDay(own).toInstant().minus(before)));
        }
        ZoneId changing = own.getRules().nextTransition(now) == null ? WITH_SUMMER_TIME : own;
        ZoneOffsetTransition change = changing.getRules().nextTransition(now);
        for (int count = 0; count < 2 && change != null; count++) {
            all.add(new Conditions(
                    changing.equals(own) ? zone : changing.getId(),
                    locale,
                    change.getInstant().minus(before)));
            change = changing.getRules().nextTransition(change.getInstant());
        }
        return all;
    }

    /** Returns a coming New Year in this time zone and in UTC, at which the day, the month and the year change at once. */
    public List<Instant> newYears() {
        LocalDate day = LocalDate.of(
                LocalDate.ofInstant(Objects.requireNonNull(date), ZoneOffset.UTC)
                                .getYear()
                        + 2,
                1,
                1);
        return Stream.of(TimeZone.getTimeZone(zone).toZoneId(), ZoneOffset.UTC)
                .map(each -> day.atStartOfDay(each).toInstant())
                .distinct()
                .toList();
    }

    public Conditions at(Instant start) {
        return new Conditions(zone, locale, start);
    }

    /** Returns the conditions that result from replacing one component with that of the reference. */
    public List<Conditions> stepsTowards(Conditions reference) {
        return Stream.of(
                        new Conditions(zone, locale, reference.date),
                        new Conditions(zone, reference.locale, date),
                        new Conditions(reference.zone, locale, date))
                .filter(other -> !other.equals(this))
                .toList();
    }

    /** Describes the components in which these conditions differ from others, as in "in the time zone Asia/Tokyo". */
    public String describeAgainst(Conditions other) {
        List<String> parts = new ArrayList<>();
        if (!Objects.equals(zone, other.zone)) {
            parts.add("in the time zone " + zone);
        }
        if (locale != null && !locale.equals(other.locale)) {
            parts.add("with the locale " + locale.toLanguageTag());
        }
        if (date != null && !date.equals(other.date)) {
            parts.add("if it begins at "
                    + date.atZone(TimeZone.getTimeZone(zone).toZoneId()).toOffsetDateTime());
        }
        return String.join(" and ", parts);
    }
}
