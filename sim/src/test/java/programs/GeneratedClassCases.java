package programs;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.lang.invoke.MethodHandles;
import java.lang.reflect.Array;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;

/** Generates classes as cglib and Byte Buddy do, and prints everything that it can observe about them. */
public final class GeneratedClassCases {
    private static final String PROXY = "programs/GeneratedClassCases$$Proxy$$0";
    private static final String HELPER = "programs/GeneratedClassCases$$Helper";
    private static final int STATIC = Opcodes.ACC_PUBLIC | Opcodes.ACC_STATIC;

    /** After this many calls, the reflection of JDK 17 generates a class that names the target. */
    private static final int CALLS = 20;

    private GeneratedClassCases() {}

    public static void main(String[] arguments) throws Exception {
        String name = PROXY.replace('/', '.');
        ClassLoader loader = GeneratedClassCases.class.getClassLoader();
        print(() -> Class.forName(name));
        print(() -> loader.loadClass(name));

        String field = "cached$" + System.nanoTime(); // each process generates other bytes under the same name
        Class<?> type = MethodHandles.lookup().defineClass(proxy(field));
        MethodHandles.lookup().defineClass(helper());
        print(() -> type + " " + type.getSimpleName() + " " + type.descriptorString());
        print(() -> type.getField(field).get(null));
        print(() -> Class.forName(name) == type && loader.loadClass(name) == type);
        print(() -> Array.newInstance(type, 0).getClass().getName());
        print(() -> Class.forName("[L" + name + ";", false, loader).getComponentType() == type);
        print(() -> MethodHandles.lookup().defineClass(proxy(field)));

        Object instance = type.getConstructor().newInstance();
        Method text = type.getMethod("text", type);
        for (int i = 0; i < CALLS; i++) {
            text.invoke(null, instance);
        }
        print(() -> text + " returns " + text.invoke(null, instance));
        print(() -> (Integer) instance);
        print(() -> copy(instance).getClass() == type);
        try {
            text.invoke(null, (Object) null);
        } catch (InvocationTargetException e) {
            System.out.println(e.getCause().getStackTrace()[0] + " " + e.getCause());
        }
    }

    private interface Observation {
        Object get() throws Exception;
    }

    private static void print(Observation observation) {
        try {
            System.out.println(observation.get());
        } catch (Exception | LinkageError e) {
            // The rest of such a message describes the class loader.
            System.out.println(e.toString().replaceAll("loader .* attempted| \\(.*", ""));
        }
    }

    private static Object copy(Object object) throws Exception {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ObjectOutputStream out = new ObjectOutputStream(bytes)) {
            out.writeObject(object);
        }
        return new ObjectInputStream(new ByteArrayInputStream(bytes.toByteArray())).readObject();
    }

    /** Returns a class that calls the helper, which is not defined yet. */
    private static byte[] proxy(String field) {
        ClassWriter writer = new ClassWriter(ClassWriter.COMPUTE_MAXS);
        writer.visit(
                Opcodes.V17, Opcodes.ACC_PUBLIC, PROXY, null, "java/lang/Object", new String[] {"java/io/Serializable"
                });
        writer.visitField(STATIC, field, "I", null, null);
        MethodVisitor constructor = writer.visitMethod(Opcodes.ACC_PUBLIC, "<init>", "()V", null, null);
        constructor.visitVarInsn(Opcodes.ALOAD, 0);
        constructor.visitMethodInsn(Opcodes.INVOKESPECIAL, "java/lang/Object", "<init>", "()V", false);
        constructor.visitInsn(Opcodes.RETURN);
        constructor.visitMaxs(0, 0);
        String descriptor = "(L" + PROXY + ";)Ljava/lang/String;";
        MethodVisitor text = writer.visitMethod(STATIC, "text", descriptor, null, null);
        text.visitVarInsn(Opcodes.ALOAD, 0);
        text.visitMethodInsn(Opcodes.INVOKESTATIC, HELPER, "text", descriptor, false);
        text.visitInsn(Opcodes.ARETURN);
        text.visitMaxs(0, 0);
        return writer.toByteArray();
    }

    /** Returns a class with a string constant that shares its entry in the constant pool with a class name. */
    private static byte[] helper() {
        ClassWriter writer = new ClassWriter(ClassWriter.COMPUTE_MAXS);
        writer.visit(Opcodes.V17, 0, HELPER, null, "java/lang/Object", null);
        MethodVisitor text = writer.visitMethod(STATIC, "text", "(L" + PROXY + ";)Ljava/lang/String;", null, null);
        text.visitVarInsn(Opcodes.ALOAD, 0);
        text.visitMethodInsn(Opcodes.INVOKEVIRTUAL, PROXY, "toString", "()Ljava/lang/String;", false);
        text.visitLdcInsn(PROXY);
        text.visitInsn(Opcodes.ARETURN);
        text.visitMaxs(0, 0);
        return writer.toByteArray();
    }
}
