package dev.ariadne.sim.agent.rewrite;

import dev.ariadne.sim.agent.bytecode.StackSizes;
import dev.ariadne.sim.agent.rules.JdkRequirements;
import dev.ariadne.sim.agent.rules.Rules;
import java.lang.instrument.ClassFileTransformer;
import java.lang.instrument.Instrumentation;
import java.lang.instrument.UnmodifiableClassException;
import java.nio.Buffer;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.CharsetEncoder;
import java.security.MessageDigest;
import java.security.ProtectionDomain;
import java.security.Signature;
import java.text.DecimalFormat;
import java.text.MessageFormat;
import java.text.SimpleDateFormat;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Calendar;
import java.util.DoubleSummaryStatistics;
import java.util.EnumMap;
import java.util.Formatter;
import java.util.GregorianCalendar;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.IntSummaryStatistics;
import java.util.LinkedHashMap;
import java.util.LinkedList;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.WeakHashMap;
import java.util.regex.Matcher;
import java.util.stream.Stream;
import java.util.zip.Adler32;
import java.util.zip.CRC32;
import javax.crypto.Cipher;
import javax.crypto.Mac;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;

/**
 * Adds switch points inside the JDK's classes that are not thread-safe. They slow down the whole JVM, so they are installed on demand.
 *
 * <p>A class belongs here only if each run creates its own instances. A cache in an object that runs share would make their steps differ.
 */
public final class JdkSteps implements ClassFileTransformer {
    /** These classes have a step before each write. */
    private static final List<Class<?>> COLLECTIONS = List.of(
            ArrayList.class,
            LinkedList.class,
            ArrayDeque.class,
            PriorityQueue.class,
            HashMap.class,
            LinkedHashMap.class,
            TreeMap.class);

    /** These classes have a step before each write too, but only in a search for data races. */
    private static final List<Class<?>> CONTAINERS = List.of(
            WeakHashMap.class,
            IdentityHashMap.class,
            EnumMap.class,
            BitSet.class,
            StringJoiner.class,
            SplittableRandom.class,
            IntSummaryStatistics.class,
            LongSummaryStatistics.class,
            DoubleSummaryStatistics.class,
            StringBuilder.class.getSuperclass(),
            Buffer.class,
            CRC32.class,
            Adler32.class);

    /** These classes keep much of their state in other objects, so they also have a step before each read of a field. */
    private static final List<Class<?>> PROCESSORS = List.of(
            SimpleDateFormat.class,
            DecimalFormat.class,
            MessageFormat.class,
            Calendar.class,
            GregorianCalendar.class,
            Formatter.class,
            Matcher.class,
            MessageDigest.class,
            Signature.class,
            Mac.class,
            Cipher.class,
            CharsetEncoder.class,
            CharsetDecoder.class);

    private static final List<Class<?>> ALL =
            Stream.of(COLLECTIONS, CONTAINERS, PROCESSORS).flatMap(List::stream).toList();

    private static boolean isInstalled;

    private final Set<Class<?>> rewritten = new HashSet<>();

    private JdkSteps() {}

    public static synchronized void install(Instrumentation instrumentation) {
        if (isInstalled) {
            return;
        }
        JdkSteps steps = new JdkSteps();
        instrumentation.addTransformer(steps, true);
        try {
            instrumentation.retransformClasses(ALL.toArray(Class<?>[]::new));
        } catch (UnmodifiableClassException e) {
            throw new IllegalStateException(e);
        }
        // The JVM ignores exceptions from a transformer.
        if (!steps.rewritten.containsAll(ALL)) {
            throw JdkRequirements.unsupported(
                    "the agent cannot add switch points to its classes that are not thread-safe", null);
        }
        isInstalled = true;
    }

    @Override
    public byte @Nullable [] transform(
            @Nullable ClassLoader loader,
            @Nullable String type,
            @Nullable Class<?> redefined,
            @Nullable ProtectionDomain domain,
            byte[] file) {
        if (redefined == null || !ALL.contains(redefined)) {
            return null;
        }
        ClassReader reader = new ClassReader(file);
        ClassWriter writer = new ClassWriter(reader, ClassWriter.COMPUTE_MAXS);
        reader.accept(new Methods(StackSizes.of(writer, true), redefined), 0);
        byte[] result = writer.toByteArray();
        rewritten.add(redefined);
        return result;
    }

    private static final class Methods extends ClassVisitor {
        private final Class<?> owner;

        Methods(ClassVisitor next, Class<?> owner) {
            super(Opcodes.ASM9, next);
            this.owner = owner;
        }

        @Override
        public MethodVisitor visitMethod(
                int access, String name, String descriptor, @Nullable String signature, String @Nullable [] thrown) {
            MethodVisitor next = super.visitMethod(access, name, descriptor, signature, thrown);
            return (access & Opcodes.ACC_STATIC) != 0 || name.equals("<init>") ? next : new Steps(next, owner);
        }
    }

    private static final class Steps extends MethodVisitor {
        private final boolean isCollection;
        private final boolean stepsAtReads;

        Steps(MethodVisitor next, Class<?> owner) {
            super(Opcodes.ASM9, next);
            isCollection = COLLECTIONS.contains(owner);
            stepsAtReads = PROCESSORS.contains(owner);
        }

        @Override
        public void visitFieldInsn(int opcode, String type, String name, String descriptor) {
            if (opcode == Opcodes.PUTFIELD || (stepsAtReads && opcode == Opcodes.GETFIELD)) {
                point();
            }
            super.visitFieldInsn(opcode, type, name, descriptor);
        }

        @Override
        public void visitInsn(int opcode) {
            if (opcode == Opcodes.AASTORE
                    || (!isCollection && opcode >= Opcodes.IASTORE && opcode <= Opcodes.SASTORE)) {
                point();
            }
            super.visitInsn(opcode);
        }

        private void point() {
            super.visitVarInsn(Opcodes.ALOAD, 0);
            Rules.hook(isCollection ? "SiteHooks.insideCollection" : "SiteHooks.insideObject")
                    .emitCall(mv, "(Ljava/lang/Object;)V");
        }
    }
}
