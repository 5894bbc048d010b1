package dev.ariadne.sim.race;

import dev.ariadne.sim.agent.KnownCode;
import dev.ariadne.sim.hook.MemoryHooks;
import dev.ariadne.sim.hook.classes.ProgramLoaders;

/** Classifies an object by whether the model of stale reads knows its methods and its final fields. */
enum ObjectKind {
    /** Both are known. */
    PLAIN,
    /** One of the JDK's collections that are not thread-safe. */
    COLLECTION,
    /** The methods are known, but the JDK may keep objects of the program behind final fields. */
    OPAQUE,
    /** The object keeps its captured values in final fields, which its methods read without a report. */
    LAMBDA,
    UNKNOWN;

    private static final ClassValue<ObjectKind> KINDS = new ClassValue<>() {
        @Override
        protected ObjectKind computeValue(Class<?> type) {
            Class<?> shared = type;
            while (ProgramLoaders.isProgram(shared) && !shared.isArray()) {
                shared = shared.getSuperclass();
            }
            String name = shared.getName().replace('.', '/');
            if (type.isHidden() && shared != type) {
                return MemoryHooks.isReferenceToUnknown(type) || shared != Object.class ? UNKNOWN : LAMBDA;
            } else if (type.isArray() || KnownCode.hasNoFinalReferences(name)) {
                return PLAIN;
            } else if (shared == type && KnownCode.isCollection(name)) {
                return COLLECTION;
            }
            return KnownCode.contains(name) ? OPAQUE : UNKNOWN;
        }
    };

    static ObjectKind of(Object object) {
        return KINDS.get(object.getClass());
    }

    /** Returns whether the reads of the object's final fields are not reported. */
    boolean hidesFinalFields() {
        return this != PLAIN && this != COLLECTION;
    }
}
