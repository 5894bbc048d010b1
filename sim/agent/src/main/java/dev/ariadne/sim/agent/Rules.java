package dev.ariadne.sim.agent;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;

/**
 * Which code asks which hook. A method is written {@code java/lang/System.nanoTime()J}, and a hook is a static method of the package
 * {@code hook} that takes the receiver first.
 *
 * <p>Rules that the JDK must match are counted, since signatures change between releases and a hook that is missing is a way out of the
 * simulation.
 */
final class Rules {
    static final String HOOKS = "dev/ariadne/sim/hook/";

    /** A static method that is called instead, before or after. */
    record Hook(String owner, String name) {}

    /** What the test of an {@link Answer} receives. */
    enum Tested {
        NOTHING,
        RECEIVER,
        ARGUMENTS
    }

    /** A hook that replaces the body of a method when a second hook, the test, returns true. */
    record Answer(Hook test, Tested tested, Hook hook) {}

    /** Calls that become calls of a hook, wherever they stand. */
    final Map<String, Hook> calls = new HashMap<>();

    /** Their methods, without the class, since others are not worth a look at who declares them. */
    final Set<String> calledMethods = new HashSet<>();

    /** Calls that become calls of a hook within one method or class alone: by that, a space and the call. */
    final Map<String, Hook> callsWithin = new HashMap<>();

    /** Methods of the JDK that are answered by a hook. */
    final Map<String, Answer> answers = new LinkedHashMap<>();

    /** Methods of the JDK that are left out if a hook says so. */
    final Map<String, Hook> leftOut = new LinkedHashMap<>();

    /** Methods of the JDK that call a hook first, with their receiver. */
    final Map<String, Hook> before = new LinkedHashMap<>();

    /** Methods of the JDK that call a hook before they return, with their receiver. */
    final Map<String, Hook> after = new LinkedHashMap<>();

    /** Methods of the JDK that first call a hook with their receiver and arguments. */
    final Map<String, Hook> entries = new HashMap<>();

    /** Methods of the JDK that pass their result, receiver and arguments to a hook and return what the hook returns. */
    final Map<String, Hook> returns = new HashMap<>();

    /** Methods of the JDK whose first argument is replaced by the result of a hook. */
    final Map<String, Hook> firstArguments = new HashMap<>();

    /** Methods of the JDK that run outside the simulation when a hook accepts their arguments. */
    final Map<String, Hook> outsideIf = new HashMap<>();

    /** Hooks for non-virtual calls of native methods that a program can override. */
    final Map<String, Hook> superCalls = new LinkedHashMap<>();

    /** Calls whose result goes through a hook. */
    final Map<String, Hook> results = new HashMap<>();

    /** Static fields of the JDK whose value goes through a hook where it is read. */
    final Map<String, Hook> reads = new HashMap<>();

    final Set<String> owned = new HashSet<>();
    final Set<String> outside = new HashSet<>();

    /** Classes of the JDK in which calls, reads and monitors are looked at. */
    private final Set<String> searched = new HashSet<>();

    private final List<String> waiting = new ArrayList<>();

    /** Prefixes of the same. */
    private final List<String> searchedPrefixes = new ArrayList<>();

    /** Prefixes of classes whose native methods lead out of the simulation. */
    private final List<String> ways = new ArrayList<>();

    /** Prefixes, written {@code sun/nio/ch/Net.is}, of those that do not. */
    private final List<String> harmless = new ArrayList<>();

    /** Calls that simulated threads must not make. */
    final Set<String> refused = new HashSet<>();

    /** Rules that have matched so far. */
    final Set<String> matched = new ConcurrentSkipListSet<>();

    private static final Hook IS_HERE = new Hook(HOOKS + "Guest", "isHere");

    static Hook hook(String classAndMethod) {
        int dot = classAndMethod.indexOf('.');
        return new Hook(HOOKS + classAndMethod.substring(0, dot), classAndMethod.substring(dot + 1));
    }

    void call(String method, String hook) {
        calledMethods.add(method.substring(1 + method.indexOf('.')));
        calls.put(method, hook(hook));
    }

    void callWithin(String place, String call, String hook) {
        callsWithin.put(place + " " + call, hook(hook));
    }

    /** A simulated thread is answered by the hook; anybody else by the method. */
    void answer(String method, String hook) {
        searchOwner(method);
        answers.put(method, new Answer(IS_HERE, Tested.NOTHING, hook(hook)));
    }

    /** Whoever the test says yes to is answered by the hook; the test is given the receiver. */
    void answer(String method, String test, String hook) {
        searchOwner(method);
        answers.put(method, new Answer(hook(test), Tested.RECEIVER, hook(hook)));
    }

    /** The hook replaces the method when the test returns true. Both receive the receiver and the arguments. */
    void answerIf(String method, String test, String hook) {
        searchOwner(method);
        answers.put(method, new Answer(hook(test), Tested.ARGUMENTS, hook(hook)));
    }

    /** Whether a call, such as {@code sleep(J)V} on {@code java/lang/Thread}, may have a rule. */
    boolean mayConcernCall(String type, String called) {
        return calledMethods.contains(called)
                && (called.equals("hashCode()I")
                        ? !type.equals("java/lang/String")
                        : calls.containsKey(type + "." + called) || calls.containsKey("java/lang/Thread." + called));
    }

    /** The method, which returns nothing, is left out where the hook says so, which is given all that the method is. */
    void leaveOut(String method, String hook) {
        searchOwner(method);
        leftOut.put(method, hook(hook));
    }

    void before(String method, String hook) {
        searchOwner(method);
        before.put(method, hook(hook));
    }

    void after(String method, String hook) {
        searchOwner(method);
        after.put(method, hook(hook));
    }

    /** The method first calls the hook with its receiver and arguments. A constructor passes only its arguments. */
    void enter(String method, String hook) {
        searchOwner(method);
        entries.put(method, hook(hook));
    }

    /** The method returns the result of the hook, which receives the original result (if any), the receiver and the arguments. */
    void returns(String method, String hook) {
        searchOwner(method);
        returns.put(method, hook(hook));
    }

    /** The method replaces its first argument with the result of the hook, which receives the receiver and the arguments. */
    void replaceFirstArgument(String method, String hook) {
        searchOwner(method);
        firstArguments.put(method, hook(hook));
    }

    /** The method runs outside the simulation if the hook returns true. The hook is called on entry and on exit, and must not change its result. */
    void outsideIf(String method, String hook) {
        searchOwner(method);
        outsideIf.put(method, hook(hook));
    }

    /**
     * Replaces {@code super} calls of a native method. Program classes that inherit the method get a hidden override that calls the hook, so
     * that calls through an interface reach it too.
     */
    void callSuper(String method, String hook) {
        superCalls.put(method, hook(hook));
    }

    void result(String call, String hook) {
        results.put(call, hook(hook));
    }

    void read(String field, String hook) {
        reads.put(field, hook(hook));
    }

    /**
     * Refuses calls of native methods for which there is no rule.
     *
     * @param ways prefixes of the classes that have them
     * @param harmless prefixes of classes and methods that are left alone, such as {@code sun/nio/ch/Net.is}
     */
    void refuseNative(List<String> ways, List<String> harmless) {
        this.ways.addAll(ways);
        this.harmless.addAll(harmless);
    }

    /** Refuses one call. */
    void refuse(String method) {
        refused.add(method);
    }

    /** Whether a method leads out of the simulation if it is native. */
    boolean leadsOut(String type, String method) {
        if (ways.stream().noneMatch(type::startsWith)) {
            return false;
        }
        String name = type + "." + method;
        return harmless.stream().noneMatch(name::startsWith);
    }

    void search(String... classes) {
        for (String name : classes) {
            if (name.endsWith("*")) {
                searchedPrefixes.add(name.substring(0, name.length() - 1));
            } else {
                searched.add(name);
            }
        }
    }

    /** Static fields of the JDK of which every machine has its own. */
    void own(String... fields) {
        for (String field : fields) {
            owned.add(field);
            searchOwner(field);
        }
    }

    /** Methods whose bodies have nothing to do with the simulation, whoever calls them. */
    void outside(String... methods) {
        for (String method : methods) {
            outside.add(method);
            searchOwner(method);
        }
    }

    /**
     * Classes of the JDK, by prefix, whose monitors are those of one machine alone: because threads wait on them, or because what they guard
     * is its own.
     */
    void waitOnMonitors(String... prefixes) {
        waiting.addAll(List.of(prefixes));
    }

    boolean waitsOnMonitors(String className) {
        return waiting.stream().anyMatch(className::startsWith);
    }

    /** Whether no thread gives way in synchronized methods of a class, nor does a program lock its objects, so that nobody finds them taken. */
    static boolean givesNoWay(String className) {
        return className.startsWith("java/lang/") && !className.equals("java/lang/StringBuffer");
    }

    /** Whether a class of the JDK is to be rewritten. */
    boolean concerns(String className) {
        if (searched.contains(className)) {
            return true;
        }
        for (int i = 0; i < searchedPrefixes.size(); i++) { // no iterator, whose class may be the one asked for
            if (className.startsWith(searchedPrefixes.get(i))) {
                return true;
            }
        }
        return false;
    }

    /** Loads the classes that have a rule of their own, as far as this JDK has them, so that what is missing is found at once. */
    void load() {
        for (String name : searched) {
            try {
                Class.forName(name.replace('/', '.'), false, null);
            } catch (ClassNotFoundException e) {
                // another release has it, and JdkRequirements says whether one is needed
            }
        }
    }

    private void searchOwner(String method) {
        searched.add(method.substring(0, method.indexOf('.')));
    }
}
