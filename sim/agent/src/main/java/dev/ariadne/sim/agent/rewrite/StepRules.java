package dev.ariadne.sim.agent.rewrite;

import dev.ariadne.sim.agent.HookClasses;
import dev.ariadne.sim.agent.rules.Rules;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.locks.ReentrantLock;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.Label;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/** Decides which instructions of a class of the JDK are {@linkplain JdkSteps steps}, and emits their calls of {@code JdkStepHooks}. */
final class StepRules {
    private enum Kind {
        /** A step precedes each write. */
        CONTAINER,
        /** The class keeps much of its state in other objects, so a step also precedes each read of a field. */
        PROCESSOR,
        /** A step precedes each access to the state of the object or of its nodes. */
        COLLECTION,
        /** Like {@link #COLLECTION}, for a thread-safe class. */
        CONCURRENT,
        /** The class guards its fields with a lock, so a step precedes only its calls of locks and of other concurrent objects. */
        LOCKING,
        /** A step precedes the compare-and-set that follows a call of the program's function. */
        ATOMIC,
    }

    /** Matches the methods of nodes, and the static methods, through which a concurrent class changes its state. */
    private static final Pattern UPDATE = Pattern.compile("(cas|set|try|lazySet|appendRelaxed|selfLink).*");

    private static final Pattern QUERY = Pattern.compile("(get(?!And)|is|has|peek|size|tabAt|copyOf).*");

    private final Kind kind;

    /** The internal names of the classes that hold the shared state. An iterator's own fields are not part of that state. */
    private final Set<String> holders = new HashSet<>();

    /** The names of their fields that can change, without the cached views. */
    private final Set<String> variables = new HashSet<>();

    private StepRules(Kind kind) {
        this.kind = kind;
    }

    static StepRules ofContainer() {
        return new StepRules(Kind.CONTAINER);
    }

    static StepRules ofAtomic() {
        return new StepRules(Kind.ATOMIC);
    }

    static StepRules ofProcessor() {
        return new StepRules(Kind.PROCESSOR);
    }

    /** @param nodes the nested classes in which the class stores its elements */
    static StepRules of(Class<?> type, List<Class<?>> nodes) {
        List<Class<?>> holders = new ArrayList<>(nodes);
        List<Field> fields = new ArrayList<>();
        for (Class<?> at = type; at != null; at = at.getSuperclass()) {
            holders.add(at);
            fields.addAll(List.of(at.getDeclaredFields()));
        }
        Kind kind = fields.stream().anyMatch(field -> field.getType() == ReentrantLock.class)
                ? Kind.LOCKING
                : type.getName().startsWith("java.util.concurrent.") ? Kind.CONCURRENT : Kind.COLLECTION;
        StepRules rules = new StepRules(kind);
        holders.forEach(holder -> rules.holders.add(Type.getInternalName(holder)));
        nodes.forEach(node -> fields.addAll(List.of(node.getDeclaredFields())));
        for (Field field : fields) {
            if ((field.getModifiers() & (Modifier.FINAL | Modifier.STATIC)) == 0
                    && !Collection.class.isAssignableFrom(field.getType())) {
                rules.variables.add(field.getName());
            }
        }
        // A synchronized wrapper has no variable, but a thread can switch before each of its monitors.
        if (type.getName().startsWith("java.util.Collections$Synchronized")) {
            rules.variables.add("mutex");
        }
        return rules;
    }

    /** Returns whether the objects of the class are immutable. */
    boolean areEmpty() {
        return kind == Kind.COLLECTION && variables.isEmpty();
    }

    /**
     * Adds the steps to a class whose synchronization already has its reports. A step precedes the report of its instruction, because no other thread
     * may run between those two. The first pass finds such reports.
     */
    void apply(ClassReader reader, ClassVisitor next) {
        Map<String, Boolean> stepsOfReports = new HashMap<>();
        reader.accept(visitor(null, stepsOfReports), 0);
        reader.accept(visitor(next, stepsOfReports), 0);
    }

    private ClassVisitor visitor(@Nullable ClassVisitor next, Map<String, Boolean> stepsOfReports) {
        return new ClassVisitor(Opcodes.ASM9, next) {
            @Override
            public MethodVisitor visitMethod(
                    int access,
                    String name,
                    String descriptor,
                    @Nullable String signature,
                    String @Nullable [] thrown) {
                MethodVisitor method = super.visitMethod(access, name, descriptor, signature, thrown);
                return (access & Opcodes.ACC_STATIC) != 0 || name.equals("<init>")
                        ? method
                        : new Steps(method, name + descriptor, stepsOfReports);
            }
        };
    }

    private final class Steps extends MethodVisitor {
        private final String method;

        /** Whether each step that precedes a report writes, by the method and the number of that report. */
        private final Map<String, Boolean> stepsOfReports;

        private int reports;

        /** Whether the code since the latest report has only restored operands. */
        private boolean followsReport;

        Steps(@Nullable MethodVisitor next, String method, Map<String, Boolean> stepsOfReports) {
            super(Opcodes.ASM9, next);
            this.method = method;
            this.stepsOfReports = stepsOfReports;
        }

        @Override
        public void visitLabel(Label label) {
            followsReport = false;
            super.visitLabel(label);
        }

        @Override
        public void visitJumpInsn(int opcode, Label label) {
            followsReport = false;
            super.visitJumpInsn(opcode, label);
        }

        @Override
        public void visitFieldInsn(int opcode, String type, String name, String descriptor) {
            boolean isStep = switch (kind) {
                case CONTAINER -> opcode == Opcodes.PUTFIELD;
                case PROCESSOR -> true;
                case COLLECTION, CONCURRENT -> holders.contains(type) && variables.contains(name);
                case LOCKING, ATOMIC -> false;
            };
            if (isStep && (opcode == Opcodes.GETFIELD || opcode == Opcodes.PUTFIELD)) {
                step(opcode == Opcodes.PUTFIELD || kind == Kind.PROCESSOR);
            }
            followsReport = false;
            super.visitFieldInsn(opcode, type, name, descriptor);
        }

        @Override
        public void visitInsn(int opcode) {
            boolean isOfElements = (kind == Kind.CONTAINER || kind == Kind.PROCESSOR)
                    ? opcode >= Opcodes.IASTORE && opcode <= Opcodes.SASTORE
                    : kind == Kind.COLLECTION && opcode == Opcodes.AASTORE;
            if (isOfElements) {
                step(/* writes= */ true);
            }
            followsReport &= opcode == Opcodes.ACONST_NULL;
            super.visitInsn(opcode);
        }

        @Override
        public void visitMethodInsn(int opcode, String type, String name, String descriptor, boolean isInterface) {
            if (type.equals(SynchronizationReports.HOOKS)) {
                Boolean writes = stepsOfReports.get(method + ++reports);
                if (writes != null) {
                    emitStep(writes);
                }
            } else if (isStep(opcode, type, name)) {
                step(!QUERY.matcher(name).matches());
            }
            followsReport = type.equals(SynchronizationReports.HOOKS)
                    || (followsReport && type.equals(HookClasses.internalName("MemoryHooks")));
            super.visitMethodInsn(opcode, type, name, descriptor, isInterface);
        }

        private boolean isStep(int opcode, String type, String name) {
            boolean isAtomic = opcode == Opcodes.INVOKEVIRTUAL
                    && (type.equals("java/lang/invoke/VarHandle")
                            || type.equals("jdk/internal/misc/Unsafe")
                            || type.startsWith("java/util/concurrent/atomic/Atomic"));
            return switch (kind) {
                case CONTAINER, PROCESSOR -> false;
                case ATOMIC -> name.equals("weakCompareAndSetVolatile");
                case COLLECTION -> name.equals("arraycopy") || name.equals("copyOf");
                case CONCURRENT ->
                    isAtomic
                            || name.equals("tabAt")
                            || (holders.contains(type)
                                    && (opcode == Opcodes.INVOKESTATIC || type.contains("$"))
                                    && UPDATE.matcher(name).matches());
                case LOCKING ->
                    isAtomic || name.startsWith("lock") || type.equals("java/util/concurrent/BlockingQueue");
            };
        }

        private void step(boolean writes) {
            if (followsReport) {
                stepsOfReports.put(method + reports, writes);
            } else if (mv != null) {
                emitStep(writes);
            }
        }

        private void emitStep(boolean writes) {
            super.visitVarInsn(Opcodes.ALOAD, 0);
            String hook = !writes ? "reads" : kind == Kind.COLLECTION ? "writesCollection" : "writes";
            Rules.hook("JdkStepHooks." + hook).emitCall(mv, "(Ljava/lang/Object;)V");
        }
    }
}
