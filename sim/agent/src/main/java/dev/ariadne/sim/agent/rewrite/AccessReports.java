package dev.ariadne.sim.agent.rewrite;

import dev.ariadne.sim.agent.CheckedSite;
import dev.ariadne.sim.agent.CheckedSite.Kind;
import dev.ariadne.sim.hook.RaceHooks;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.Handle;
import org.objectweb.asm.Label;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/** Makes a method of the user's code report its {@linkplain CheckedSite accesses} and its final fields, in addition to its synchronization. */
final class AccessReports extends SynchronizationReports {
    /** Matches the types through which a program can call an object of the JDK that is not thread-safe. */
    private static final Pattern CHECKED_TYPES = Pattern.compile(
            "java/(util(/regex|/zip|/random)?|text|security|nio(/charset)?)/(?!Iterator|Optional|UUID)\\w+"
                    + "|javax/(crypto|xml)/.*|org/xml/sax/XMLReader|java/lang/(StringBuilder|Appendable|Iterable)|java/util/concurrent/locks/StampedLock");

    /** Matches the names and descriptors of the methods that read or replace the value of a map's entry. */
    private static final Pattern ON_ENTRY =
            Pattern.compile("(get|getOrDefault|put|replace|merge|compute|computeIfPresent)\\(Ljava/lang/Object;.*");

    private static final String ARRAY = "[";
    private static final Map<String, Integer> FIELD_NUMBERS = new HashMap<>();

    private final String className;
    private final String method;
    private final @Nullable String source;

    /** For each type, the field that the current line has read most recently. */
    private final Map<String, String> fieldsOnLine = new HashMap<>();

    private int line = -1;

    AccessReports(
            MethodVisitor next,
            ProgramClass.Context context,
            String method,
            String descriptor,
            @Nullable String source) {
        super(next, context.hierarchy(), context.locals(), context.name(), method + descriptor);
        className = context.name().replace('/', '.');
        this.method = method;
        this.source = source;
    }

    @Override
    public void visitLineNumber(int number, Label start) {
        line = number;
        fieldsOnLine.clear();
        super.visitLineNumber(number, start);
    }

    private boolean isOfUser(String type, String field) {
        return hierarchy.isOfProgram(type) && !field.startsWith("$"); // compilers and agents add such fields
    }

    private boolean isPlain(String type, String field) {
        return isOfUser(type, field)
                && hierarchy.ownerOf(type, field).variables.contains(field)
                && !hierarchy.ownerOf(type, field).volatiles.contains(field);
    }

    @Override
    void reportField(int opcode, String type, String name, String descriptor) {
        super.reportField(opcode, type, name, descriptor);
        if (!isOfUser(type, name)) {
            return;
        }
        Hierarchy.Info declaring = hierarchy.ownerOf(type, name);
        String field = (declaring.name + "." + name).replace('/', '.');
        boolean isRead = opcode == Opcodes.GETFIELD || opcode == Opcodes.GETSTATIC;
        boolean isFinal = !declaring.variables.contains(name);
        if (isRead) {
            fieldsOnLine.put(descriptor.startsWith(ARRAY) ? ARRAY : descriptor, field);
        }
        if (opcode == Opcodes.GETSTATIC) {
            String holder = Objects.requireNonNullElse(hierarchy.holder(type, name), declaring.name);
            mv.visitLdcInsn(holder.replace('/', '.'));
            report("acquire", RaceHooks.INITIALIZED);
        } else if (isRead && isFinal && MethodState.mayBeMutable(descriptor)) {
            pushOwner(opcode, descriptor);
            report("acquire", RaceHooks.INITIALIZED);
        }
        if (isPlain(type, name)) {
            pushOwner(opcode, descriptor);
            push(numberOf(field));
            Kind kind = !isRead ? Kind.WRITE : MethodState.mayBeMutable(descriptor) ? Kind.READ_REFERENCE : Kind.READ;
            access(kind, field, "");
        }
    }

    private static synchronized int numberOf(String field) {
        FIELD_NUMBERS.putIfAbsent(field, FIELD_NUMBERS.size());
        return FIELD_NUMBERS.get(field);
    }

    @Override
    public void visitInsn(int opcode) {
        boolean loads = opcode >= Opcodes.IALOAD && opcode <= Opcodes.SALOAD;
        boolean stores = opcode >= Opcodes.IASTORE && opcode <= Opcodes.SASTORE;
        boolean isChecked = loads || (stores && !state.mayWriteProbe(opcode));
        if (isChecked) {
            Type[] value = Operands.ofElement(opcode);
            operands.save(value);
            mv.visitInsn(Opcodes.DUP2);
            access(loads ? Kind.READ_ELEMENT : Kind.WRITE_ELEMENT, fieldsOnLine.getOrDefault(ARRAY, ""), "");
            operands.restore(value);
        } else if (state.freezesAt(opcode) && state.hasThis()) {
            mv.visitVarInsn(Opcodes.ALOAD, 0);
            report("release", RaceHooks.INITIALIZED);
        }
        super.visitInsn(opcode);
    }

    @Override
    public void visitMethodInsn(int opcode, String type, String name, String descriptor, boolean isInterface) {
        if (opcode != Opcodes.INVOKESTATIC && name.equals("clone") && descriptor.startsWith("()")) {
            mv.visitInsn(Opcodes.DUP); // the JVM reads the final fields
            report("acquire", RaceHooks.INITIALIZED);
        }
        int site = -1;
        if ((opcode == Opcodes.INVOKEVIRTUAL || opcode == Opcodes.INVOKEINTERFACE)
                && CHECKED_TYPES.matcher(type).matches()) {
            Type[] arguments = Type.getArgumentTypes(descriptor);
            operands.save(arguments);
            mv.visitInsn(Opcodes.DUP);
            mv.visitInsn(Opcodes.ICONST_M1);
            site = access(Kind.CALL, fieldsOnLine.getOrDefault("L" + type + ";", ""), name + descriptor);
            if (type.endsWith("Map") && ON_ENTRY.matcher(name + descriptor).matches()) {
                mv.visitVarInsn(Opcodes.ALOAD, operands.slotOf(arguments, 0));
                hook("entry", "(Ljava/lang/Object;)V");
            }
            operands.restore(arguments);
        }
        super.visitMethodInsn(opcode, type, name, descriptor, isInterface);
        if (site >= 0 && type.startsWith("java/util/")) {
            push(site);
            hook("returned", "(I)V");
        }
    }

    /** The generated {@code equals}, {@code hashCode} and {@code toString} of a record read the final fields of their operands inside the JDK. */
    @Override
    public void visitInvokeDynamicInsn(String name, String descriptor, Handle bootstrap, Object... arguments) {
        if (bootstrap.getOwner().equals("java/lang/runtime/ObjectMethods")) {
            int records = Type.getArgumentTypes(descriptor).length;
            mv.visitInsn(records == 1 ? Opcodes.DUP : Opcodes.DUP2);
            for (int i = 0; i < records; i++) {
                report("acquire", RaceHooks.INITIALIZED);
            }
        }
        super.visitInvokeDynamicInsn(name, descriptor, bootstrap, arguments);
    }

    private StackTraceElement frame() {
        return new StackTraceElement(className, method, source, line);
    }

    /** Reports an access, and returns the index of its site. The target and the key must be on the stack. */
    private int access(Kind kind, String field, String called) {
        int index = CheckedSite.indexOf(new CheckedSite(frame(), kind, field, called));
        push(index);
        hook("access", "(Ljava/lang/Object;II)V");
        return index;
    }

    private void hook(String name, String descriptor) {
        mv.visitMethodInsn(Opcodes.INVOKESTATIC, HOOKS, name, descriptor, false);
    }

    private void push(int number) {
        if (number <= Short.MAX_VALUE) {
            mv.visitIntInsn(Opcodes.SIPUSH, number);
        } else {
            SwitchPoints.push(mv, number);
        }
    }
}
