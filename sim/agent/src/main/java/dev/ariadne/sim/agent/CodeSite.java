package dev.ariadne.sim.agent;

import java.util.Arrays;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * An instruction of a program at which threads can switch or I/O can begin. Rewritten code refers to a site by its {@link #index}, which
 * depends on the order in which the JVM loaded classes. Anything that influences a run must use the {@link #name} instead.
 */
public final class CodeSite {
    /** The kinds of instructions that are sites. */
    public enum Kind {
        READ,
        VOLATILE_READ,
        WRITE,
        MONITOR,
        CALL,
        /** A call that queries an object which threads probably share, such as {@code AtomicBoolean.get}. */
        QUERY,
        /** A step inside a method of the JDK. */
        INSIDE_CALL,
        AFTER_CALL,
        /** The first step of a thread that was started at this site. */
        START,
        /** The step before a call at this site binds a socket. */
        BIND,
        /** The step before a call at this site connects a socket. */
        CONNECT,
        /** The step after a thread has claimed a class, and before it runs the static initializers. */
        INITIALIZE,
    }

    /** The end of the name of an access site. */
    public static final String ACCESS = "~access";

    /** The end of the name of an access site that stands for the steps inside a call of the JDK. */
    public static final String INSIDE = "~inside" + ACCESS;

    /** The end of the name of a constructor's write to its own object. Only reports use such a site. */
    public static final String WRITE = "~write";

    private static final Pattern READING_METHODS = Pattern.compile(
            "(get(?!And)|is|has|contains|peek|await|to)([A-Z].*)?|.*(Value|[iI]terator|[sS]tream|[iI]ndexOf)"
                    + "|size|length|sum|values|keySet|entrySet|forEach|equals|hashCode|first|last|element|join|available.*");

    private static final Map<String, CodeSite> KNOWN = new HashMap<>();
    private static volatile CodeSite[] all = new CodeSite[1024];

    /** The placeholder for all sites in generated classes, and for the position of a thread that has not reached any site. Its index is 0. */
    public static final CodeSite UNKNOWN = of("unknown", new StackTraceElement("", "", null, -1), Kind.CALL, "", "");

    private final int index;
    private final String name;
    private final StackTraceElement frame;
    private final Kind kind;
    private final String method;
    private final boolean isAccess;
    private volatile String subject;

    /** Caches {@link #onlyReads} for a call. */
    private volatile @Nullable Boolean callsReader;

    private CodeSite(int index, String name, StackTraceElement frame, Kind kind, String subject, String method) {
        this.index = index;
        this.name = name;
        this.frame = frame;
        this.kind = kind;
        this.subject = subject;
        this.method = method;
        isAccess = name.endsWith(ACCESS);
    }

    /** Returns the site with the given properties. A class that is rewritten again gets the same sites. */
    public static synchronized CodeSite of(
            String name, StackTraceElement frame, Kind kind, String subject, String method) {
        String key = name + ' ' + kind + ' ' + subject + ' ' + method;
        @Nullable CodeSite site = KNOWN.get(key);
        if (site == null) {
            site = new CodeSite(KNOWN.size(), name, frame, kind, subject, method);
            KNOWN.put(key, site);
            CodeSite[] sites = site.index < all.length ? all : Arrays.copyOf(all, 2 * all.length);
            sites[site.index] = site;
            all = sites;
        }
        return site;
    }

    /** Returns the site with the given index. */
    public static CodeSite at(int index) {
        return all[index];
    }

    /** Returns the site of a step that the JDK takes during the call at this site. Its name ends with {@code ~start}, {@code ~bind} or {@code ~connect}. */
    public CodeSite step(Kind step) {
        return of(
                name + "~" + step.name().toLowerCase(Locale.ROOT),
                frame,
                step,
                step == Kind.START ? "a new thread" : "a socket",
                "");
    }

    /** Returns the access site at which a source line initializes a class. One line can initialize several classes. */
    public static CodeSite initializing(StackTraceElement line, String className) {
        String type = className.substring(className.lastIndexOf('.') + 1);
        return of(nameOf(line) + "~initialize-" + type.replace(' ', '_') + ACCESS, line, Kind.INITIALIZE, type, "");
    }

    public boolean isStep() {
        return kind == Kind.START || kind == Kind.BIND || kind == Kind.CONNECT || kind == Kind.INITIALIZE;
    }

    /** Returns whether this site is an access without a switch point. Only observed code has such sites, and only a plan or a search for data races can hold a thread there. */
    public boolean isAccess() {
        return isAccess;
    }

    /** Returns whether the instruction leaves its object unchanged. For a call, the name of the method decides. */
    public boolean onlyReads() {
        return switch (kind) {
            case READ, VOLATILE_READ, CONNECT -> true;
            case CALL, QUERY -> callsReader();
            default -> false;
        };
    }

    private boolean callsReader() {
        Boolean known = callsReader;
        if (known == null) {
            known = READING_METHODS.matcher(method).matches();
            callsReader = known;
        }
        return known;
    }

    public int index() {
        return index;
    }

    /** Returns the name that plans use, such as {@code com.acme.Client.send:42}. Later sites of one line have the suffixes .2, .3 and so on. */
    public String name() {
        return name;
    }

    /** Returns the name that this site would have at another source line. */
    public String nameAt(StackTraceElement other) {
        return other.equals(frame)
                ? name
                : nameOf(other) + name.substring(nameOf(frame).length());
    }

    /** Returns the name of the first site of a source line. */
    public static String nameOf(StackTraceElement line) {
        return (line.getClassName() + "." + line.getMethodName() + ":" + Math.max(0, line.getLineNumber()))
                .replace(' ', '_');
    }

    /** Returns the class, method and source line. */
    public StackTraceElement frame() {
        return frame;
    }

    public Kind kind() {
        return kind;
    }

    /** Returns the name of the field or variable that the instruction uses, or the type of the object if no name is known. */
    public String subject() {
        return subject;
    }

    public void subject(String variable) {
        subject = variable;
    }

    /** Returns the name of the method that the instruction calls, or an empty string. */
    public String called() {
        return method;
    }

    public boolean releasesLock() {
        return method.equals("unlock");
    }

    /** Returns whether a thread can learn at this site that another thread has changed something. */
    public boolean readsSharedState() {
        return kind == Kind.VOLATILE_READ || kind == Kind.MONITOR || kind == Kind.QUERY;
    }

    /** Describes the instruction, as in "writes count" or "calls pending.put". */
    public String action() {
        return switch (kind) {
            case READ, VOLATILE_READ -> "reads " + subject;
            case WRITE -> "writes " + subject;
            case MONITOR -> "locks " + subject;
            case INSIDE_CALL -> "continues inside " + subject + "." + method;
            case AFTER_CALL -> "continues after " + subject + "." + method;
            case START -> "starts running";
            case BIND -> "binds a socket";
            case CONNECT -> "connects a socket";
            case INITIALIZE -> "initializes " + subject;
            case CALL, QUERY -> subject.isEmpty() ? "runs generated code" : "calls " + subject + "." + method;
        };
    }
}
