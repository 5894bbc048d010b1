package dev.ariadne.sim.agent.install;

import dev.ariadne.sim.agent.HookClasses;
import dev.ariadne.sim.agent.rules.JdkRequirements;
import dev.ariadne.sim.library.DockerClients;
import java.io.IOException;
import java.lang.instrument.ClassFileTransformer;
import java.lang.instrument.Instrumentation;
import java.lang.instrument.UnmodifiableClassException;
import java.security.ProtectionDomain;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;

/** Adds the checks of {@code RealServerFence} to a JVM without the simulator. It changes no other code, and opens no package of the JDK. */
public final class FenceAgent implements ClassFileTransformer {
    private static final String FENCE = HookClasses.internalName("RealServerFence");
    private static final String NET = "sun/nio/ch/Net";
    private static final String UNIX = "sun/nio/ch/UnixDomainSockets";
    private static final String DESCRIPTOR = "Ljava/io/FileDescriptor;";
    private static final String PATH = "Ljava/nio/file/Path;";

    /**
     * Code to insert at the start of some methods.
     *
     * @param method a prefix of the name and the descriptor
     */
    private record Check(String type, String method, Consumer<MethodVisitor> code) {}

    private static final List<Check> OF_JDK = List.of(
            new Check(NET, "connect(Ljava/net/ProtocolFamily;" + DESCRIPTOR + "Ljava/net/InetAddress;I)", code -> {
                code.visitVarInsn(Opcodes.ALOAD, 2);
                code.visitVarInsn(Opcodes.ILOAD, 3);
                call(code, "connects", "Ljava/net/InetAddress;I");
            }),
            // The JDK reads the port of each socket that it has bound.
            new Check(NET, "localAddress(" + DESCRIPTOR + ")", code -> {
                code.visitVarInsn(Opcodes.ALOAD, 0);
                code.visitMethodInsn(Opcodes.INVOKESTATIC, NET, "localPort", "(" + DESCRIPTOR + ")I", false);
                call(code, "listens", "I");
            }),
            new Check(UNIX, "bind(" + DESCRIPTOR + PATH + ")", code -> pass(code, 1, "binds", PATH)),
            new Check(UNIX, "connect(" + DESCRIPTOR + PATH + ")", code -> pass(code, 1, "connects", PATH)),
            new Check(
                    "java/lang/ProcessImpl",
                    "start([Ljava/lang/String;",
                    code -> pass(code, 0, "starts", "[Ljava/lang/String;")));

    /** These libraries can reach Docker's socket through native code, which the other checks do not see. */
    private static final List<Check> OF_LIBRARIES = List.of(
            docker(DockerClients.TESTCONTAINERS, DockerClients.FIND_DOCKER),
            docker(DockerClients.DOCKER_JAVA, DockerClients.OPEN_SOCKET));

    private final Set<Check> inserted = ConcurrentHashMap.newKeySet();

    private FenceAgent() {}

    /** @throws IllegalStateException if the JDK lacks a method that needs a check */
    public static void install() throws IOException, ClassNotFoundException, UnmodifiableClassException {
        Instrumentation instrumentation = Attacher.instrumentation();
        Agent.addHooks(instrumentation);
        FenceAgent agent = new FenceAgent();
        Class<?>[] classes = new Class<?>[OF_JDK.size()];
        for (int i = 0; i < classes.length; i++) {
            classes[i] = Class.forName(OF_JDK.get(i).type().replace('/', '.'), false, null);
        }
        instrumentation.addTransformer(agent, true);
        instrumentation.retransformClasses(classes);
        if (!agent.inserted.containsAll(OF_JDK)) {
            throw new IllegalStateException("Cannot keep the tests away from real servers on JDK " + Runtime.version()
                    + ". Use " + JdkRequirements.SUPPORTED + ".");
        }
    }

    private static Check docker(String type, String method) {
        return new Check(type, method, code -> call(code, "looksForDocker", ""));
    }

    private static void pass(MethodVisitor code, int parameter, String hook, String type) {
        code.visitVarInsn(Opcodes.ALOAD, parameter);
        call(code, hook, type);
    }

    private static void call(MethodVisitor code, String hook, String parameters) {
        code.visitMethodInsn(Opcodes.INVOKESTATIC, FENCE, hook, "(" + parameters + ")V", false);
    }

    @Override
    public byte @Nullable [] transform(
            @Nullable ClassLoader loader,
            @Nullable String type,
            @Nullable Class<?> redefined,
            @Nullable ProtectionDomain domain,
            byte[] file) {
        byte[] rewritten = null;
        for (Check check : loader == null ? OF_JDK : OF_LIBRARIES) {
            if (check.type().equals(type)) {
                rewritten = insert(check, rewritten == null ? file : rewritten);
            }
        }
        return rewritten;
    }

    private byte[] insert(Check check, byte[] file) {
        ClassWriter writer = new ClassWriter(ClassWriter.COMPUTE_MAXS);
        ClassVisitor visitor = new ClassVisitor(Opcodes.ASM9, writer) {
            @Override
            public MethodVisitor visitMethod(
                    int access,
                    String name,
                    String descriptor,
                    @Nullable String signature,
                    String @Nullable [] exceptions) {
                MethodVisitor method = super.visitMethod(access, name, descriptor, signature, exceptions);
                if (!name.concat(descriptor).startsWith(check.method())) {
                    return method;
                }
                return new MethodVisitor(Opcodes.ASM9, method) {
                    @Override
                    public void visitCode() {
                        super.visitCode();
                        check.code().accept(method);
                        inserted.add(check);
                    }
                };
            }
        };
        new ClassReader(file).accept(visitor, 0);
        return writer.toByteArray();
    }
}
