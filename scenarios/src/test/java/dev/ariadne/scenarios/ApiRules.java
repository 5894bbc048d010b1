package dev.ariadne.scenarios;

import static java.util.stream.Collectors.toCollection;
import static java.util.stream.Collectors.toSet;

import com.google.common.collect.Sets;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaCodeUnit;
import com.tngtech.archunit.core.domain.JavaMember;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.core.domain.JavaType;
import com.tngtech.archunit.core.domain.properties.HasAnnotations;
import com.tngtech.archunit.core.domain.properties.HasModifiers;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds the places where the boundary between the API and the implementation is undeclared or inconsistent. */
final class ApiRules {
    private static final Pattern CODE_SPAN = Pattern.compile("`[^`\n]+`");

    /** Matches {@code sim.name}, but not a package or a system property. */
    private static final Pattern SIM_CALL = Pattern.compile("(?<![\\w.])[sS]im(?:\\.|::)(\\w++)(?!\\.\\w)");

    private ApiRules() {}

    /** Returns the names of the public top-level types that are not internal. */
    static SortedSet<String> unmarkedTypes(Collection<JavaClass> types) {
        SortedSet<String> names = new TreeSet<>();
        types.stream().filter(type -> type.isTopLevelClass() && isApi(type)).forEach(type -> names.add(type.getName()));
        return names;
    }

    /** Returns one line for each internal type in the signature of an API type or member. */
    static SortedSet<String> leaks(Collection<JavaClass> types) {
        SortedSet<String> leaks = new TreeSet<>();
        for (JavaClass type : types) {
            if (!isApi(type)) {
                continue;
            }
            List<JavaType> header = new ArrayList<>(type.getInterfaces());
            type.getSuperclass().ifPresent(header::add);
            header.addAll(type.getTypeParameters());
            Stream<JavaClass> used = header.stream().flatMap(part -> part.getAllInvolvedRawTypes().stream());
            report(type.getName(), used, leaks);
            for (JavaMember member : type.getMembers()) {
                if (isAccessible(member) && !isMarked(member)) {
                    report(member.getFullName(), signature(member).stream(), leaks);
                }
            }
        }
        return leaks;
    }

    /** Returns the internal types and members that the given classes use. */
    static SortedSet<String> internalsUsedBy(Collection<JavaClass> users) {
        SortedSet<String> used = new TreeSet<>();
        for (JavaClass user : users) {
            user.getDirectDependenciesFromSelf().stream()
                    .map(dependency -> dependency.getTargetClass().getBaseComponentType())
                    .filter(ApiRules::isInternal)
                    .forEach(type -> used.add(type.getName()));
            user.getAccessesFromSelf().stream()
                    .flatMap(access -> access.getTarget().resolveMember().stream())
                    .filter(ApiRules::isMarked)
                    .forEach(member -> used.add(member.getFullName()));
        }
        return used;
    }

    /** Returns the top-level API types that are not named in a code span of the text. */
    static SortedSet<String> undocumentedTypes(Collection<JavaClass> types, String markdown) {
        Set<String> words = CODE_SPAN
                .matcher(markdown)
                .results()
                .flatMap(span -> Pattern.compile("\\W+").splitAsStream(span.group()))
                .collect(toSet());
        return unmarkedTypes(types.stream()
                .filter(type -> !words.contains(type.getSimpleName()))
                .toList());
    }

    /** Returns the supported methods of {@code Sim} that the text does not mention. */
    static Set<String> undocumentedMethods(JavaClass sim, String text) {
        return Sets.difference(supportedMethods(sim), calls(text));
    }

    private static Set<String> supportedMethods(JavaClass type) {
        return type.getMethods().stream()
                .filter(method ->
                        isAccessible(method) && !isMarked(method) && !method.isAnnotatedWith(Deprecated.class))
                .map(JavaMember::getName)
                .collect(toCollection(TreeSet::new));
    }

    private static Set<String> calls(String text) {
        return SIM_CALL.matcher(text).results().map(call -> call.group(1)).collect(toCollection(TreeSet::new));
    }

    private static Collection<JavaClass> signature(JavaMember member) {
        List<JavaClass> types = new ArrayList<>(member.getAllInvolvedRawTypes());
        if (member instanceof JavaCodeUnit code) {
            types.addAll(code.getExceptionTypes());
        }
        return types;
    }

    private static void report(String element, Stream<JavaClass> used, Set<String> leaks) {
        used.map(JavaClass::getBaseComponentType)
                .filter(ApiRules::isInternal)
                .forEach(type -> leaks.add(element + " exposes " + type.getName()));
    }

    private static boolean isApi(JavaClass type) {
        return isAccessible(type)
                && !isInternal(type)
                && type.getEnclosingClass().map(ApiRules::isApi).orElse(true);
    }

    private static boolean isAccessible(HasModifiers element) {
        Set<JavaModifier> modifiers = element.getModifiers();
        return (modifiers.contains(JavaModifier.PUBLIC) || modifiers.contains(JavaModifier.PROTECTED))
                && !modifiers.contains(JavaModifier.SYNTHETIC);
    }

    private static boolean isInternal(JavaClass type) {
        return isMarked(type)
                || isMarked(type.getPackage())
                || type.getEnclosingClass().map(ApiRules::isInternal).orElse(false);
    }

    private static boolean isMarked(HasAnnotations<?> element) {
        return element.getAnnotations().stream()
                .anyMatch(annotation -> annotation.getRawType().getSimpleName().equals("Internal"));
    }
}
