package dev.ariadne.sim.machine;

import com.google.common.cache.CacheBuilder;
import com.google.common.cache.CacheLoader;
import com.google.common.cache.LoadingCache;
import dev.ariadne.sim.agent.bytecode.DeclaredAssertions;
import dev.ariadne.sim.agent.bytecode.DeclaredAssertions.Code;
import dev.ariadne.sim.agent.bytecode.DeclaredAssertions.Member;
import dev.ariadne.sim.loading.ProgramSource;
import dev.ariadne.sim.loading.ProgramSpace;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Finds the assertions of the Antithesis SDK that a process should reach. They are in the user's classes to which its code refers, directly or
 * transitively. A class that uses Ariadne is test code, and often holds the code of several tests, so only its called methods count.
 */
final class AssertionCatalog {
    /** Only a program with the SDK loads this class and Guava's cache. */
    private static final class Parsed {
        /** The key is the array of a class file, which lives as long as its program. */
        static final LoadingCache<byte[], DeclaredAssertions> BY_FILE =
                CacheBuilder.newBuilder().weakKeys().build(CacheLoader.from(DeclaredAssertions::new));
    }

    private final UserClasses classes;
    private final Set<Member> seen = new LinkedHashSet<>();
    private final ArrayDeque<Member> left = new ArrayDeque<>();
    private final Set<String> messages = new TreeSet<>();

    private AssertionCatalog(UserClasses classes) {
        this.classes = classes;
    }

    /** Returns the methods of the test on the current stack, if the SDK is present. Their lambdas are the code that the test gives to a machine. */
    static List<Member> callers(ProgramSpace space) {
        if (!hasSdk(space)) {
            return List.of();
        }
        return StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE)
                .walk(frames -> frames.filter(frame -> frame.getDeclaringClass().getClassLoader() == space)
                        .map(frame -> member(frame.getClassName(), frame.getMethodName()))
                        .toList());
    }

    private static boolean hasSdk(ProgramSpace space) {
        return space.file(DeclaredAssertions.SDK_CLASS).isPresent();
    }

    private static Member member(String className, String method) {
        return new Member(className.replace('.', '/'), method);
    }

    /** @param asserting the lines that have run an assertion. They reveal the classes that a framework has found by reflection. */
    static Set<String> of(Body body, ProgramSpace space, UserClasses classes, Collection<StackTraceElement> asserting) {
        AssertionCatalog catalog = new AssertionCatalog(classes);
        if (hasSdk(space)) {
            asserting.forEach(line -> catalog.add(member(line.getClassName(), line.getMethodName())));
            if (body instanceof Body.Code test) {
                test.callers().forEach(catalog::addLambdas);
            } else {
                catalog.add(member(body.entryClass(), "main"));
            }
        }
        while (!catalog.left.isEmpty()) {
            catalog.visit(catalog.left.remove());
        }
        return catalog.messages;
    }

    private Optional<DeclaredAssertions> read(String type) {
        return ProgramSource.isShared(type)
                ? Optional.empty()
                : classes.fileOf(type.replace('/', '.')).map(Parsed.BY_FILE::getUnchecked);
    }

    private void add(Member member) {
        if (seen.add(member)) {
            left.add(member);
        }
    }

    private void addLambdas(Member method) {
        read(method.type())
                .map(type -> type.methods.get(method.name()))
                .ifPresent(code -> code.lambdas.forEach(this::add));
    }

    private void visit(Member member) {
        DeclaredAssertions type = read(member.type()).orElse(null);
        if (type == null) {
            return;
        }
        type.supertypes.forEach(parent -> add(new Member(parent, member.name())));
        if (isTestCode(type)) {
            Optional.ofNullable(type.methods.get(member.name())).ifPresent(this::include);
        } else if (!member.name().isEmpty()) {
            add(new Member(member.type(), ""));
        } else {
            for (Code code : type.methods.values()) {
                include(code);
                code.classLiterals.forEach(this::add);
            }
        }
    }

    private static boolean isTestCode(DeclaredAssertions type) {
        return type.methods.values().stream()
                .flatMap(code -> code.uses.stream())
                .anyMatch(used -> used.type().startsWith("dev/ariadne/sim/"));
    }

    private void include(Code code) {
        messages.addAll(code.messages);
        code.uses.forEach(this::add);
        code.lambdas.forEach(this::add);
    }
}
