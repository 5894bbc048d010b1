package dev.ariadne.sim.agent.rewrite;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/** Reads from a class file whether a method uses the object on which it is called. */
public final class InstanceUse extends ClassVisitor {
    private final Method method;
    private boolean loadsThis;

    private InstanceUse(Method method) {
        super(Opcodes.ASM9);
        this.method = method;
    }

    /** Returns whether the objects of a class have any state. */
    public static boolean hasFields(Class<?> type) {
        for (Field field : type.getDeclaredFields()) {
            if (!Modifier.isStatic(field.getModifiers())) {
                return true;
            }
        }
        return type.getSuperclass() != null && hasFields(type.getSuperclass());
    }

    /** Returns true if the class has no file. */
    public static boolean usesThis(Method method) {
        Class<?> owner = method.getDeclaringClass();
        try (InputStream file = owner.getResourceAsStream("/" + Type.getInternalName(owner) + ".class")) {
            if (file == null) {
                return true;
            }
            InstanceUse use = new InstanceUse(method);
            new ClassReader(file).accept(use, ClassReader.SKIP_DEBUG);
            return use.loadsThis && !Modifier.isStatic(method.getModifiers());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public @Nullable MethodVisitor visitMethod(
            int access, String name, String descriptor, @Nullable String signature, String @Nullable [] exceptions) {
        if (!name.equals(method.getName()) || !descriptor.equals(Type.getMethodDescriptor(method))) {
            return null;
        }
        return new MethodVisitor(api) {
            @Override
            public void visitVarInsn(int opcode, int variable) {
                loadsThis |= opcode == Opcodes.ALOAD && variable == 0;
            }
        };
    }
}
