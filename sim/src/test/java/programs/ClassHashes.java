package programs;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.reflect.Proxy;
import java.util.List;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Opcodes;

/** Prints the hashes of classes that are not on the class path, after the JDK has used them in its shared table of method types. */
public final class ClassHashes {
    private ClassHashes() {}

    public static void main(String[] arguments) throws Exception {
        ClassWriter writer = new ClassWriter(0);
        writer.visit(Opcodes.V17, Opcodes.ACC_PUBLIC, "programs/ClassHashes$$Proxy", null, "java/lang/Object", null);
        Class<?> generated = MethodHandles.lookup().defineClass(writer.toByteArray());
        Object proxy = Proxy.newProxyInstance(
                ClassHashes.class.getClassLoader(), new Class<?>[] {Runnable.class}, (self, method, given) -> null);
        Runnable lambda = () -> {};
        for (Class<?> type : List.of(generated, lambda.getClass(), proxy.getClass(), ClassHashes[].class)) {
            MethodType signature = MethodType.methodType(type);
            System.out.println(signature.returnType().hashCode());
        }
    }
}
