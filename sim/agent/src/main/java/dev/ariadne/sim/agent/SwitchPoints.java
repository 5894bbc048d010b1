package dev.ariadne.sim.agent;

import dev.ariadne.sim.agent.CodeSite.Kind;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/**
 * Finds the {@linkplain CodeSite sites} of one method, and emits the calls of {@code SiteHooks} around them.
 *
 * <p>Plans that were saved with the legacy scheduler depend on exactly which sites call {@code point}. Every other switch point must call
 * {@code extraPoint}, which such plans ignore.
 */
final class SwitchPoints {
    private static final String CONDITION = "java/util/concurrent/locks/Condition";

    private static final Set<String> MAYBE_CONCURRENT =
            Set.of("java/util/Map", "java/util/Set", "java/util/Queue", "java/util/Deque");

    /** Types that are thread-safe only in some implementations. Calls on the other implementations are too common to be switch points. */
    private static final Set<String> MAYBE_SYNCHRONIZED = Set.of("java/util/List", "java/util/Collection");

    private static final Set<String> SYNCHRONIZED = Set.of(
            "java/util/Vector",
            "java/util/Stack",
            "java/util/Hashtable",
            "java/util/Dictionary",
            "java/util/Properties",
            "java/util/SortedMap",
            "java/util/SortedSet",
            "java/util/NavigableMap",
            "java/util/NavigableSet",
            "java/lang/StringBuffer",
            "java/lang/invoke/VarHandle");

    private static final List<String> IO_PACKAGES =
            List.of("java/io/", "java/net/", "java/nio/channels/", "java/nio/file/", "java/nio/MappedByteBuffer");

    private static final Set<String> CONDITION_WAITS =
            Set.of("await()V", "await(JLjava/util/concurrent/TimeUnit;)Z", "awaitNanos(J)J");

    private static final Pattern QUERIES =
            Pattern.compile("(get(?!And)|is|has|try|contains|available|compareAnd).*|.*Value|peek|poll|size|sum|lock");

    private final MethodVisitor out;
    private final ProgramClass.Context context;
    private final String className;
    private final String method;
    private final @Nullable String source;
    private final boolean isOn;

    private int line = -1;
    private final Map<Integer, Integer> sitesOnLine = new HashMap<>();

    /** For each type, the field that the current source line has read most recently. That field is probably the receiver of a call on the type. */
    private final Map<String, String> fieldsOnLine = new HashMap<>();

    private String lastField = "";
    private int lastVariable = -1;

    /** The synchronized blocks on each local variable, by its slot. */
    private final Map<Integer, List<CodeSite>> lockedVariables = new HashMap<>();

    /** Calls whose receiver is not a field, by the receiver's descriptor. */
    private final Map<String, List<CodeSite>> unnamed = new HashMap<>();

    /** The name of the only local variable of each type, or an empty string if there are several. */
    private final Map<String, String> variables = new HashMap<>();

    /** @param isOn false if the method is too large for switch points */
    SwitchPoints(
            MethodVisitor out, ProgramClass.Context context, String method, @Nullable String source, boolean isOn) {
        this.out = out;
        this.context = context;
        this.method = method;
        this.source = source;
        this.isOn = isOn;
        className = context.name().replace('/', '.');
    }

    void atLine(int number) {
        if (number != line) {
            line = number;
            lastVariable = -1;
            fieldsOnLine.clear();
            lastField = "";
        }
    }

    void beforeField(int opcode, String type, String name, String descriptor) {
        if (!isOn || InitializationChecks.isCoverage(name)) {
            return;
        }
        boolean isRead = opcode == Opcodes.GETFIELD || opcode == Opcodes.GETSTATIC;
        boolean isVolatile = context.hierarchy().isVolatile(type, name);
        String variable = name.startsWith("val$") ? name.substring("val$".length()) : name;
        if (isVolatile || context.interleavesFields()) {
            Kind kind = !isRead ? Kind.WRITE : isVolatile ? Kind.VOLATILE_READ : Kind.READ;
            emit(context.interleavesFields() ? "point" : "extraPoint", site(kind, variable, ""));
        }
        if (isRead) {
            fieldsOnLine.put(descriptor, variable);
            lastField = variable;
        }
    }

    /** Handles an instruction without operands. */
    void before(int opcode) {
        boolean loads = opcode >= Opcodes.IALOAD && opcode <= Opcodes.SALOAD;
        boolean stores = opcode >= Opcodes.IASTORE && opcode <= Opcodes.SASTORE;
        if (opcode == Opcodes.MONITORENTER) {
            CodeSite site = beforeMonitor(lastField.isEmpty() ? "a monitor" : lastField);
            if (lastField.isEmpty() && !site.equals(CodeSite.UNKNOWN)) {
                lockedVariables
                        .computeIfAbsent(lastVariable, any -> new ArrayList<>())
                        .add(site);
            }
        } else if (isOn && context.interleavesFields() && (loads || stores)) {
            emit("extraPoint", site(loads ? Kind.READ : Kind.WRITE, "an array element", ""));
        }
    }

    CodeSite beforeMonitor(String subject) {
        if (!isOn) {
            return CodeSite.UNKNOWN;
        }
        CodeSite site = site(Kind.MONITOR, subject, "");
        emit("at", site);
        return site;
    }

    void loadsVariable(int slot) {
        lastVariable = slot;
        lastField = "";
    }

    /** Emits the code that precedes a call. Returns true if it has also emitted a replacement for the call. */
    boolean beforeCall(int opcode, String type, String name, String descriptor) {
        if (!isOn) {
            return false;
        }
        boolean hasReceiver = opcode == Opcodes.INVOKEVIRTUAL || opcode == Opcodes.INVOKEINTERFACE;
        if (opcode == Opcodes.INVOKESPECIAL) {
            if (type.startsWith("java/io/File") || type.equals("java/io/RandomAccessFile")) {
                emit("at", site(Kind.CALL, simpleName(type), "new"));
            }
        } else if (name.equals("wait") && hasReceiver && isWait(descriptor)) {
            emit("beforeWait", call(type, name));
        } else if (isLegacyPoint(type)) {
            CodeSite site = call(type, name);
            emit("point", site);
            if (context.interleavesFields() && hasReceiver && copyReceiver(descriptor)) {
                push(call(Kind.INSIDE_CALL, type, name));
                hook("enterCollection", "(Ljava/lang/Object;I)V");
            }
            return beforeConcurrentWait(site, type, name, descriptor);
        } else if (SYNCHRONIZED.contains(type)) {
            emit("extraPoint", call(type, name));
        } else if (MAYBE_SYNCHRONIZED.contains(type) && hasReceiver && copyReceiver(descriptor)) {
            push(call(type, name));
            hook("pointIfThreadSafe", "(Ljava/lang/Object;I)V");
        } else if (isIo(type) || startsThread(type, name, descriptor)) {
            emit("at", call(type, name));
        }
        return false;
    }

    private boolean beforeConcurrentWait(CodeSite site, String type, String name, String descriptor) {
        boolean awaits = type.equals(CONDITION) && CONDITION_WAITS.contains(name + descriptor);
        if (awaits || (type.equals("java/util/concurrent/locks/LockSupport") && name.startsWith("park"))) {
            emit("beforeWait", site);
        }
        if (awaits) {
            hook(name, CallRewriter.withReceiver(CONDITION, descriptor));
        }
        return awaits;
    }

    /** Lets a new thread run before the next statement of the thread that started it. */
    void afterCall(int opcode, String type, String name, String descriptor) {
        if (isOn && opcode == Opcodes.INVOKEVIRTUAL && startsThread(type, name, descriptor)) {
            emit("extraPoint", call(Kind.AFTER_CALL, type, name));
        }
    }

    void declaresVariable(String name, String descriptor, int slot) {
        String subject = name.equals("this") ? simpleName(context.name()) : name;
        lockedVariables.getOrDefault(slot, List.of()).forEach(site -> site.subject(subject));
        if (unnamed.containsKey(descriptor) && !name.equals("this")) {
            variables.merge(descriptor, name, (first, second) -> first.equals(second) ? first : "");
        }
    }

    /** Gives each call receiver the name of its local variable. This happens last, because a class file lists the local variables after the code. */
    void endOfMethod() {
        variables.forEach((descriptor, name) -> {
            if (!name.isEmpty()) {
                unnamed.getOrDefault(descriptor, List.of()).forEach(site -> site.subject(name));
            }
        });
    }

    private static boolean isWait(String descriptor) {
        return descriptor.equals("()V") || descriptor.equals("(J)V") || descriptor.equals("(JI)V");
    }

    /** Whether threads can communicate through a class or through one of its implementations. */
    private boolean isLegacyPoint(String type) {
        return type.startsWith("java/util/")
                && (context.interleavesFields()
                        || type.startsWith("java/util/concurrent/")
                        || MAYBE_CONCURRENT.contains(type));
    }

    private static boolean isIo(String type) {
        return type.startsWith("java/") && IO_PACKAGES.stream().anyMatch(type::startsWith);
    }

    private boolean startsThread(String type, String name, String descriptor) {
        return name.equals("start")
                && descriptor.equals("()V")
                && context.hierarchy().isThread(type);
    }

    /** Pushes a copy of a call's receiver. Returns false, and emits nothing, unless the call has at most two one-word arguments. */
    private boolean copyReceiver(String descriptor) {
        Type[] arguments = Type.getArgumentTypes(descriptor);
        if (arguments.length > 2 || Type.getArgumentsAndReturnSizes(descriptor) >> 2 != 1 + arguments.length) {
            return false;
        }
        int[][] shuffles = {{Opcodes.DUP}, {Opcodes.DUP2, Opcodes.POP}, {Opcodes.DUP2_X1, Opcodes.POP2, Opcodes.DUP_X2}
        };
        for (int opcode : shuffles[arguments.length]) {
            out.visitInsn(opcode);
        }
        return true;
    }

    private CodeSite call(String type, String name) {
        // A collection in a local variable usually belongs to one thread.
        boolean isShared = type.startsWith("java/util/concurrent/")
                || SYNCHRONIZED.contains(type)
                || (MAYBE_CONCURRENT.contains(type) && fieldsOnLine.containsKey("L" + type + ";"));
        return call(isShared && QUERIES.matcher(name).matches() ? Kind.QUERY : Kind.CALL, type, name);
    }

    private CodeSite call(Kind kind, String type, String name) {
        String descriptor = "L" + type + ";";
        String field = fieldsOnLine.get(descriptor);
        CodeSite site = site(kind, field == null ? simpleName(type) : field, name);
        if (field == null && !site.equals(CodeSite.UNKNOWN)) {
            unnamed.computeIfAbsent(descriptor, any -> new ArrayList<>()).add(site);
        }
        return site;
    }

    private CodeSite site(Kind kind, String subject, String called) {
        // The name of a generated class can contain a counter that is not the same in every run.
        if (line < 0 && !context.shape().isReusable) {
            return CodeSite.UNKNOWN;
        }
        int number = sitesOnLine.merge(line, 1, Integer::sum);
        String name = className + "." + method + ":" + Math.max(0, line) + (number == 1 ? "" : "." + number);
        StackTraceElement frame = new StackTraceElement(className, method, source, line);
        return CodeSite.of(name.replace(' ', '_'), frame, kind, subject, called);
    }

    static String simpleName(String type) {
        return type.substring(type.lastIndexOf('/') + 1);
    }

    private void emit(String hook, CodeSite site) {
        push(site);
        hook(hook, "(I)V");
    }

    /** Pushes an index in two parts, because one constant for each site could overflow the constant pool of a large class. */
    private void push(CodeSite site) {
        out.visitIntInsn(Opcodes.SIPUSH, site.index() & Short.MAX_VALUE);
        out.visitLdcInsn(site.index() & ~Short.MAX_VALUE);
        out.visitInsn(Opcodes.IOR);
    }

    private void hook(String name, String descriptor) {
        Rules.hook("SiteHooks." + name).emitCall(out, descriptor);
    }
}
