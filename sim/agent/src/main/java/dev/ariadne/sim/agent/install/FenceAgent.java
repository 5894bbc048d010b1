package dev.ariadne.sim.agent.install;

import dev.ariadne.sim.agent.HookClasses;
import dev.ariadne.sim.agent.rules.JdkRequirements;
import dev.ariadne.sim.library.DockerClients;
import java.io.File;
import java.io.IOException;
import java.lang.instrument.ClassFileTransformer;
import java.lang.instrument.Instrumentation;
import java.lang.instrument.UnmodifiableClassException;
import java.security.ProtectionDomain;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;

/** Adds the checks of {@code RealServerFence} and {@code RealFileBackup} to a JVM without the simulator. It changes no other code, and opens no package of the JDK. */
public final class FenceAgent implements ClassFileTransformer {
    private static final String FENCE = HookClasses.internalName("RealServerFence");
    private static final String BACKUP = HookClasses.internalName("RealFileBackup");
    private static final boolean IS_UNIX = File.separatorChar == '/';
    private static final String PROVIDER = "sun/nio/fs/" + (IS_UNIX ? "Unix" : "Windows") + "FileSystemProvider";
    private static final String SECURE_STREAM = "sun/nio/fs/UnixSecureDirectoryStream";
    private static final String FILE = "java/io/File";
    private static final String OBJECT = "Ljava/lang/Object;";
    private static final String NET = "sun/nio/ch/Net";
    private static final String UNIX = "sun/nio/ch/UnixDomainSockets";
    private static final String DESCRIPTOR = "Ljava/io/FileDescriptor;";
    private static final String PATH = "Ljava/nio/file/Path;";

    /**
     * Code to insert into some methods.
     *
     * @param method a prefix of the name and the descriptor
     */
    private record Check(String type, String method, Place place, Consumer<MethodVisitor> code) {
        Check(String type, String method, Consumer<MethodVisitor> code) {
            this(type, method, Place.START, code);
        }
    }

    private enum Place {
        START,
        RETURN
    }

    private static final List<Check> OF_SERVERS = List.of(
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

    private static final List<Check> OF_FILES = List.of(
            new Check("java/io/FileOutputStream", "open(", code -> {
                code.visitVarInsn(Opcodes.ALOAD, 1);
                code.visitVarInsn(Opcodes.ILOAD, 2);
                callBackup(code, "writes", OBJECT + "Z");
            }),
            new Check("java/io/RandomAccessFile", "open(", code -> {
                code.visitVarInsn(Opcodes.ALOAD, 1);
                code.visitVarInsn(Opcodes.ILOAD, 2);
                callBackup(code, "opens", OBJECT + "I");
            }),
            file(FILE, "createNewFile(", "creates", 0),
            file(FILE, "mkdir(", "creates", 0),
            file(FILE, "delete(", "deletes", 0),
            file(FILE, "renameTo(", "moves", 0, 1),
            file(FILE, "set", "changes", 0),
            new Check(FILE, "createTempFile(", Place.RETURN, code -> {
                code.visitInsn(Opcodes.DUP);
                callBackup(code, "created", OBJECT);
            }),
            file("java/nio/file/Files", "set", "changes", 0),
            file(PROVIDER, "newByteChannel(", "opens", 1, 2),
            file(PROVIDER, "newFileChannel(", "opens", 1, 2),
            file(PROVIDER, "newAsynchronousFileChannel(", "opens", 1, 2),
            file(PROVIDER, "implDelete(", "deletes", 1),
            file(PROVIDER, "copy(", "replaces", 2),
            file(PROVIDER, "move(", "moves", 1, 2),
            file(PROVIDER, "createDirectory(", "creates", 1),
            file(PROVIDER, "createSymbolicLink(", "creates", 1),
            file(PROVIDER, "createLink(", "moves", 2, 1), // a hard link would give access to the original
            file(UNIX, "bind(" + DESCRIPTOR + PATH + ")", "creates", 1));

    /** Guava deletes folders through this stream, with paths that are relative to the stream's directory. */
    private static final Check OF_SECURE_STREAM = new Check(SECURE_STREAM, "implDelete(", code -> {
        String stream = "sun/nio/fs/UnixDirectoryStream";
        code.visitVarInsn(Opcodes.ALOAD, 0);
        code.visitFieldInsn(Opcodes.GETFIELD, SECURE_STREAM, "ds", "L" + stream + ";");
        code.visitMethodInsn(Opcodes.INVOKEVIRTUAL, stream, "directory", "()Lsun/nio/fs/UnixPath;", false);
        code.visitVarInsn(Opcodes.ALOAD, 1);
        code.visitMethodInsn(Opcodes.INVOKEINTERFACE, "java/nio/file/Path", "resolve", "(" + PATH + ")" + PATH, true);
        callBackup(code, "deletes", OBJECT);
    });

    private static final List<Check> OF_JDK = Stream.of(
                    OF_SERVERS, OF_FILES, IS_UNIX ? List.of(OF_SECURE_STREAM) : List.<Check>of())
            .flatMap(List::stream)
            .toList();

    /** These libraries can reach Docker's socket through native code, which the other checks do not see. */
    private static final List<Check> OF_LIBRARIES = List.of(
            docker(DockerClients.TESTCONTAINERS, DockerClients.FIND_DOCKER),
            docker(DockerClients.DOCKER_JAVA, DockerClients.OPEN_SOCKET));

    private final Set<Check> inserted = ConcurrentHashMap.newKeySet();

    private FenceAgent() {}

    /** @throws IllegalStateException if the JDK lacks a method that needs a check */
    public static void install() throws IOException, ClassNotFoundException, UnmodifiableClassException {
        Instrumentation instrumentation = Attacher.instrumentation();
        Agent.addHooks(instrumentation, null);
        FenceAgent agent = new FenceAgent();
        Set<Class<?>> classes = new LinkedHashSet<>();
        for (Check check : OF_JDK) {
            classes.add(Class.forName(check.type().replace('/', '.'), false, null));
        }
        instrumentation.addTransformer(agent, true);
        instrumentation.retransformClasses(classes.toArray(Class<?>[]::new));
        if (!agent.inserted.containsAll(OF_JDK)) {
            throw new IllegalStateException("Cannot keep the tests away from real servers and files on JDK "
                    + Runtime.version() + ". Use " + JdkRequirements.SUPPORTED + ".");
        }
    }

    /** Returns a check that passes some local variables to a method of {@code RealFileBackup}. */
    private static Check file(String type, String method, String hook, int... slots) {
        return new Check(type, method, code -> {
            for (int slot : slots) {
                code.visitVarInsn(Opcodes.ALOAD, slot);
            }
            callBackup(code, hook, OBJECT.repeat(slots.length));
        });
    }

    private static void callBackup(MethodVisitor code, String hook, String parameters) {
        code.visitMethodInsn(Opcodes.INVOKESTATIC, BACKUP, hook, "(" + parameters + ")V", false);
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
                        insertAt(Place.START);
                    }

                    @Override
                    public void visitInsn(int opcode) {
                        if (opcode == Opcodes.ARETURN) {
                            insertAt(Place.RETURN);
                        }
                        super.visitInsn(opcode);
                    }

                    private void insertAt(Place place) {
                        if (check.place() == place) {
                            check.code().accept(method);
                            inserted.add(check);
                        }
                    }
                };
            }
        };
        new ClassReader(file).accept(visitor, 0);
        return writer.toByteArray();
    }
}
