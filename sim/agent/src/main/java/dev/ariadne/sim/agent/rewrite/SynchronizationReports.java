package dev.ariadne.sim.agent.rewrite;

import dev.ariadne.sim.agent.HookClasses;
import dev.ariadne.sim.agent.KnownCode;
import dev.ariadne.sim.hook.RaceHooks;
import java.util.Arrays;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/**
 * Makes a method report its volatile fields, atomic operations and observations of files to {@link RaceHooks}. This class also runs while the JDK
 * loads its classes, so it must not use lambdas.
 */
class SynchronizationReports extends MethodVisitor {
    static final String HOOKS = HookClasses.internalName("RaceHooks");

    /** The JDK's other packages use volatile fields mostly for caches, whose state depends on earlier runs. */
    private static final String[] JDK_PACKAGES = {
        "java/util/concurrent/",
        "java/util/stream/",
        "java/util/logging/",
        "java/nio/channels/",
        "sun/nio/ch/",
        "sun/net/httpserver/",
        "jdk/internal/net/http/",
        "jdk/internal/misc/ThreadFlock"
    };

    private static final String[] JDK_THREAD_STATE = {
        "java/util/concurrent/ThreadLocalRandom", "java/util/concurrent/locks/LockSupport"
    };

    /** This class and its nodes have no volatile fields. It writes them atomically, and reads them after a fence. */
    private static final String SKIP_LIST = "java/util/concurrent/ConcurrentSkipListMap";

    /** This class can publish a task with a plain write of an array element, and relies on the fence of its lock. */
    private static final String WORK_QUEUE = "java/util/concurrent/ForkJoinPool$WorkQueue";

    private static final String[] FILE_TYPES = {
        "java/io/File",
        "java/io/RandomAccessFile",
        "java/nio/file/Files",
        "java/nio/file/Watch",
        "java/nio/channels/File"
    };
    private static final String[] FILE_OUTPUT = {"write", "append", "flush", "force", "sync", "close", "get", "to"};

    final Hierarchy hierarchy;
    final Operands operands;
    final MethodState state;
    private final boolean isOfProgram;

    /** Whether this is a class of the JDK whose threads may also communicate in ways that are not reported. */
    private final boolean isUnknown;

    private final boolean isWorkQueue;

    SynchronizationReports(
            MethodVisitor next, Hierarchy hierarchy, Operands.Locals locals, String owner, String method) {
        super(Opcodes.ASM9, new MethodState(next, hierarchy, method));
        state = (MethodState) mv;
        this.hierarchy = hierarchy;
        operands = new Operands(next, locals, method);
        isOfProgram = hierarchy.isOfProgram(owner);
        isUnknown = !isOfProgram && !KnownCode.contains(owner);
        isWorkQueue = owner.equals(WORK_QUEUE);
    }

    static boolean concernsJdkClass(String type) {
        return startsWithAny(type, JDK_PACKAGES) && !startsWithAny(type, JDK_THREAD_STATE);
    }

    private static boolean startsWithAny(String text, String[] prefixes) {
        for (String prefix : prefixes) {
            if (text.startsWith(prefix)) {
                return true;
            }
        }
        return false;
    }

    @Override
    public void visitInsn(int opcode) {
        if (isWorkQueue && opcode == Opcodes.AASTORE) {
            Type[] above = {Type.INT_TYPE, Type.getObjectType("java/lang/Object")};
            operands.save(above);
            mv.visitInsn(Opcodes.DUP);
            report("release", RaceHooks.ANY);
            operands.restore(above);
        }
        super.visitInsn(opcode);
    }

    @Override
    public void visitFieldInsn(int opcode, String type, String name, String descriptor) {
        // A static access can run an initializer, during which other threads can run.
        boolean isStatic = opcode == Opcodes.GETSTATIC || opcode == Opcodes.PUTSTATIC;
        if (!isStatic && !(state.isEarly() && opcode == Opcodes.PUTFIELD)) {
            reportField(opcode, type, name, descriptor);
        }
        super.visitFieldInsn(opcode, type, name, descriptor);
        if (isStatic) {
            reportField(opcode, type, name, descriptor);
        }
    }

    /** Two fields with the same key only order more accesses than necessary. */
    void reportField(int opcode, String type, String name, String descriptor) {
        if ((isOfProgram ? hierarchy.isOfProgram(type) : concernsJdkClass(type))
                && (hierarchy.mayBeVolatile(type, name) || isReadAfterFence(opcode, type, name))) {
            pushOwner(opcode, descriptor);
            report(
                    opcode == Opcodes.GETFIELD || opcode == Opcodes.GETSTATIC ? "acquire" : "release",
                    name.hashCode() & Short.MAX_VALUE);
        }
    }

    private boolean isReadAfterFence(int opcode, String type, String name) {
        return opcode == Opcodes.GETFIELD
                && type.startsWith(SKIP_LIST)
                && hierarchy.ownerOf(type, name).variables.contains(name);
    }

    /** Pushes the object whose field an instruction accesses, or null for a static field. */
    final void pushOwner(int opcode, String descriptor) {
        if (opcode != Opcodes.PUTFIELD) {
            mv.visitInsn(opcode == Opcodes.GETFIELD ? Opcodes.DUP : Opcodes.ACONST_NULL);
        } else if (Type.getType(descriptor).getSize() == 1) {
            mv.visitInsn(Opcodes.DUP2);
            mv.visitInsn(Opcodes.POP);
        } else {
            mv.visitInsn(Opcodes.DUP2_X1);
            mv.visitInsn(Opcodes.POP2);
            mv.visitInsn(Opcodes.DUP_X2);
        }
    }

    @Override
    public void visitMethodInsn(int opcode, String type, String name, String descriptor, boolean isInterface) {
        boolean isHandle = type.equals("java/lang/invoke/VarHandle");
        boolean isUnsafe = type.equals("sun/misc/Unsafe") || type.equals("jdk/internal/misc/Unsafe");
        if (isOfProgram && (isHandle || isUnsafe) && name.endsWith("Fence")) {
            reportOn("FENCES", "exchange");
        } else if ((isHandle || isUnsafe) && name.endsWith("Fence")) {
            reportIfUnknown();
        } else if (opcode == Opcodes.INVOKEVIRTUAL
                && (isHandle || (isUnsafe && descriptor.startsWith("(Ljava/lang/Object;J")))) {
            reportAtomic(name, Type.getArgumentTypes(descriptor));
        } else if (isOfProgram && type.equals("java/lang/reflect/Field") && isAccess(name, descriptor)) {
            reportReflection(Type.getArgumentTypes(descriptor));
        } else if (isOfProgram && type.equals("java/nio/channels/FileLock")) {
            reportOn("FILES", "release");
        }
        super.visitMethodInsn(opcode, type, name, descriptor, isInterface);
        if (isOfProgram && mayObserveFile(type, name)) {
            reportOn("FILES", "acquire");
        } else if (isOfProgram
                && name.equals("get")
                && descriptor.equals("(Ljava/lang/Class;)Ljava/lang/Object;")
                && "java/lang/ClassValue".equals(hierarchy.inherits(type, name.concat(descriptor)))) {
            mv.visitInsn(Opcodes.DUP);
            report("exchange", RaceHooks.INITIALIZED);
        }
    }

    private static boolean isAccess(String name, String descriptor) {
        return (name.startsWith("get") || name.startsWith("set")) && descriptor.startsWith("(Ljava/lang/Object;");
    }

    private void reportReflection(Type[] arguments) {
        Type[] value = Arrays.copyOfRange(arguments, 1, arguments.length);
        operands.save(value);
        mv.visitInsn(Opcodes.DUP2);
        mv.visitInsn(value.length == 0 ? Opcodes.ICONST_0 : Opcodes.ICONST_1);
        mv.visitMethodInsn(
                Opcodes.INVOKESTATIC, HOOKS, "reflects", "(Ljava/lang/reflect/Field;Ljava/lang/Object;Z)V", false);
        operands.restore(value);
    }

    private static boolean mayObserveFile(String type, String name) {
        return startsWithAny(type, FILE_TYPES)
                ? !startsWithAny(name, FILE_OUTPUT)
                : name.startsWith("read") && (type.startsWith("java/io/") || type.endsWith("ByteChannel"));
    }

    /** The plain and opaque modes count as synchronization too, because their users add fences. */
    private void reportAtomic(String name, Type[] arguments) {
        boolean isUpdate = name.contains("And");
        int values = name.contains("ompareAnd") ? 2 : isUpdate || !name.startsWith("get") ? 1 : 0;
        boolean hasTarget = arguments.length > values && Operands.isReference(arguments[0]);
        Type[] above = hasTarget ? Arrays.copyOfRange(arguments, 1, arguments.length) : new Type[0];
        operands.save(above);
        mv.visitInsn(hasTarget ? Opcodes.DUP : Opcodes.ACONST_NULL);
        report(isUpdate ? "exchange" : values == 0 ? "acquire" : "release", RaceHooks.ANY);
        operands.restore(above);
    }

    private void reportOn(String constant, String hook) {
        mv.visitFieldInsn(Opcodes.GETSTATIC, HOOKS, constant, "Ljava/lang/Object;");
        report(hook, RaceHooks.ANY);
    }

    /** Passes the object on top of the stack to a hook. */
    final void report(String hook, int key) {
        mv.visitIntInsn(Opcodes.SIPUSH, key);
        mv.visitMethodInsn(Opcodes.INVOKESTATIC, HOOKS, hook, "(Ljava/lang/Object;I)V", false);
        reportIfUnknown();
    }

    private void reportIfUnknown() {
        if (isUnknown) {
            mv.visitMethodInsn(
                    Opcodes.INVOKESTATIC, HookClasses.internalName("MemoryHooks"), "synchronizes", "()V", false);
        }
    }
}
