package dev.ariadne.sim.library;

/**
 * The internals of Mockito. Mockito is shared between machines, because it attaches an agent to the JVM and changes classes of the JDK for all
 * threads. Tested with 1.10.19, 5.20.0 and 5.24.0.
 */
public final class Mockito {
    /** Mockito generates its classes outside the simulation, and appends this text and a random suffix to their names. */
    public static final String MOCK_SUFFIX = "$MockitoMock$";

    /** The method through which every call of a mock passes. */
    public static final String HANDLER =
            "org/mockito/internal/handler/MockHandlerImpl.handle(Lorg/mockito/invocation/Invocation;)Ljava/lang/Object;";

    /** After the first mock, every call of {@code Object.equals} looks its receiver up with this key, by its identity hash. */
    public static final String LOOKUP_KEY = "org/mockito/internal/util/concurrent/WeakConcurrentMap$LatentKey";

    /**
     * Mockito 1 attaches no agent, so it need not be shared. If it were, it would define each mock in a new class loader, from which the mock could
     * not extend a package-private type.
     */
    public static final boolean IS_VERSION_1 =
            Mockito.class.getResource("/org/mockito/cglib/proxy/Enhancer.class") != null;

    private Mockito() {}

    /** @param type an internal name */
    public static boolean contains(String type) {
        return type.startsWith("org/mockito/");
    }

    /** Returns the methods that generate or change classes. */
    public static String[] generators() {
        String name = "org/mockito/internal/creation/bytebuddy/TypeCachingBytecodeGenerator.mockClass";
        return new String[] {
            name + "(Lorg/mockito/internal/creation/bytebuddy/MockFeatures;)Ljava/lang/Class;",
            name + "Static(Ljava/lang/Class;)V",
            name + "Construction(Ljava/lang/Class;)V"
        };
    }

    public static boolean isCalling() {
        return StackWalker.getInstance()
                .walk(frames -> frames.anyMatch(frame -> frame.getClassName().startsWith("org.mockito.")));
    }
}
