package dev.ariadne.sim.agent.rules;

import dev.ariadne.sim.agent.HookClasses;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;

/**
 * Maps methods and fields of the JDK to hooks. A method is written {@code java/lang/System.nanoTime()J}. A hook is a static method in the
 * package {@code hook} or below it that takes the receiver first. It is written {@code TimeHooks.nanoTime}.
 *
 * <p>This class records which rules have matched. Signatures change between JDK releases, and a rule that does not match allows a simulation escape.
 */
public final class Rules {
    /** A static method that is called instead of, before or after the intercepted code. */
    public record Hook(String owner, String name) {
        public void emitCall(MethodVisitor out, String descriptor) {
            out.visitMethodInsn(Opcodes.INVOKESTATIC, owner, name, descriptor, false);
        }
    }

    /** The arguments that the test of an {@link Answer} receives. */
    public enum Tested {
        NOTHING,
        RECEIVER,
        ARGUMENTS
    }

    /** A hook that replaces the body of a method when a second hook, the test, returns true. */
    public record Answer(Hook test, Tested tested, Hook hook) {}

    /** Calls that are replaced by a hook in every rewritten class. */
    public final Map<String, Hook> calls = new HashMap<>();

    /** The names and descriptors in {@link #calls}. Only for these does the rewriter look up the declaring class. */
    public final Set<String> calledMethods = new HashSet<>();

    /** Calls that are replaced only within one method or class. The key is that method or class, a space, and the call. */
    public final Map<String, Hook> callsWithin = new HashMap<>();

    /** Methods of the JDK whose body a hook can replace. */
    public final Map<String, Answer> answers = new LinkedHashMap<>();

    /** Methods of the JDK that are skipped if a hook returns true. */
    public final Map<String, Hook> leftOut = new LinkedHashMap<>();

    /** Methods of the JDK that call a hook first, with their receiver. */
    public final Map<String, Hook> before = new LinkedHashMap<>();

    /** Methods of the JDK that call a hook before they return, with their receiver. */
    public final Map<String, Hook> after = new LinkedHashMap<>();

    /** Methods of the JDK that first call a hook with their receiver and arguments. */
    public final Map<String, Hook> entries = new HashMap<>();

    /** Methods of the JDK that pass their result, receiver and arguments to a hook and return what the hook returns. */
    public final Map<String, Hook> returns = new HashMap<>();

    /** Methods of the JDK whose first argument is replaced by the result of a hook. */
    public final Map<String, Hook> firstArguments = new HashMap<>();

    /** Methods of the JDK that run outside the simulation when a hook accepts their arguments. */
    public final Map<String, Hook> outsideIf = new HashMap<>();

    /** Hooks for non-virtual calls of native methods that a program can override. */
    public final Map<String, Hook> superCalls = new LinkedHashMap<>();

    /** Calls whose result goes through a hook. */
    public final Map<String, Hook> results = new HashMap<>();

    /** Static fields of the JDK whose value goes through a hook where it is read. */
    public final Map<String, Hook> reads = new HashMap<>();

    public final Set<String> owned = new HashSet<>();
    public final Set<String> outside = new HashSet<>();

    /** Classes of the JDK whose calls, field accesses and monitors are rewritten. */
    private final Set<String> searched = new HashSet<>();

    private final List<String> waiting = new ArrayList<>();

    /** The name prefixes of additional classes that are rewritten like those in {@link #searched}. */
    private final List<String> searchedPrefixes = new ArrayList<>();

    /** Prefixes of classes whose native methods escape from the simulation. */
    private final List<String> ways = new ArrayList<>();

    /** Prefixes of harmless native methods in those classes, written {@code sun/nio/ch/Net.is}. */
    private final List<String> harmless = new ArrayList<>();

    /** Calls that simulated threads must not make. */
    public final Set<String> refused = new HashSet<>();

    /** Rules that have matched so far. */
    public final Set<String> matched = new ConcurrentSkipListSet<>();

    /** The rules that must match, each with the signatures that its method has in different releases; see {@link JdkRequirements}. */
    final List<Set<String>> required = new ArrayList<>();

    private static final Hook IS_HERE = hook("Guest.isHere");

    public static Hook hook(String classAndMethod) {
        int dot = classAndMethod.indexOf('.');
        return new Hook(HookClasses.internalName(classAndMethod.substring(0, dot)), classAndMethod.substring(dot + 1));
    }

    /** Returns the name in a method's name and descriptor. */
    public static String nameOf(String method) {
        return method.substring(0, method.indexOf('('));
    }

    void call(String method, String hook) {
        calledMethods.add(method.substring(1 + method.indexOf('.')));
        calls.put(method, hook(hook));
    }

    void callWithin(String place, String call, String hook) {
        callsWithin.put(place + " " + call, hook(hook));
    }

    /** The hook replaces the method on simulated threads. */
    void answer(String method, String hook) {
        searchOwner(method);
        answers.put(method, new Answer(IS_HERE, Tested.NOTHING, hook(hook)));
    }

    /** Like {@link #answer(String, String)}, for a method that every supported release has. */
    void answerRequired(String method, String hook) {
        answer(method, hook);
        require(method);
    }

    /** Makes the agent reject a JDK in which none of the given rules matches. */
    void require(String... alternatives) {
        required.add(Set.of(alternatives));
    }

    /** The hook replaces the method when the test returns true. The test receives the receiver. */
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
    public boolean mayConcernCall(String type, String called) {
        return calledMethods.contains(called)
                && (called.equals("hashCode()I")
                        ? !type.equals("java/lang/String")
                        : calls.containsKey(type + "." + called) || calls.containsKey("java/lang/Thread." + called));
    }

    /** The method, which must be void, is skipped if the hook returns true. The hook receives the receiver and the arguments. */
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

    /**
     * The method runs outside the simulation if the hook returns true. The hook is called on entry and on exit, and must return the same result both
     * times.
     */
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
     * Rejects calls of native methods that have no rule.
     *
     * @param ways prefixes of the classes that declare the methods
     * @param harmless prefixes of classes and methods that are left alone, such as {@code sun/nio/ch/Net.is}
     */
    void refuseNative(List<String> ways, List<String> harmless) {
        this.ways.addAll(ways);
        this.harmless.addAll(harmless);
    }

    /** Rejects one call. */
    void refuse(String method) {
        refused.add(method);
    }

    /** Whether a method escapes from the simulation if it is native. */
    public boolean leadsOut(String type, String method) {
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

    /** Declares static fields of the JDK that each process has its own copy of. */
    void own(String... fields) {
        for (String field : fields) {
            owned.add(field);
            searchOwner(field);
        }
    }

    /** Declares methods that always run outside the simulation. */
    void outside(String... methods) {
        for (String method : methods) {
            outside.add(method);
            searchOwner(method);
        }
    }

    /**
     * Declares JDK classes, by prefix, whose monitors belong to one machine. This applies if threads wait on the monitors, or if the monitors guard
     * only that machine's state.
     */
    void waitOnMonitors(String... prefixes) {
        waiting.addAll(List.of(prefixes));
    }

    public boolean waitsOnMonitors(String className) {
        return waiting.stream().anyMatch(className::startsWith);
    }

    /** Whether a class's monitors are never contended, because its synchronized methods never yield and programs do not lock its objects. */
    public static boolean givesNoWay(String className) {
        return className.startsWith("java/lang/") && !className.equals("java/lang/StringBuffer");
    }

    /** Whether a rule names a class itself, and not only a prefix. */
    public boolean names(String className) {
        return searched.contains(className);
    }

    /** Whether a class of the JDK is to be rewritten. */
    public boolean concerns(String className) {
        if (names(className)) {
            return true;
        }
        for (int i = 0; i < searchedPrefixes.size(); i++) { // an iterator's class could be the one being loaded
            if (className.startsWith(searchedPrefixes.get(i))) {
                return true;
            }
        }
        return false;
    }

    /** Loads the classes that have a rule and exist in this JDK, so that a rule without a match is detected at once. */
    public void load() {
        for (String name : searched) {
            try {
                Class.forName(name.replace('/', '.'), false, null);
            } catch (ClassNotFoundException e) {
                // the class belongs to another release; JdkRequirements checks the essential rules
            }
        }
    }

    private void searchOwner(String method) {
        searched.add(method.substring(0, method.indexOf('.')));
    }
}
