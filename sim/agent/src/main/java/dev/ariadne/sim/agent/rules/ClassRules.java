package dev.ariadne.sim.agent.rules;

import dev.ariadne.sim.library.Mockito;
import java.util.List;

/** Rules for class loading, class initialization, reflection and linking. */
final class ClassRules {
    private static final String CLASS = "Ljava/lang/Class;";
    private static final String OBJECT = "Ljava/lang/Object;";
    private static final String STRING = "Ljava/lang/String;";
    private static final String LOADER = "Ljava/lang/ClassLoader;";
    private static final String FIELD = "Ljava/lang/reflect/Field;";
    private static final String LOOKUP = "java/lang/invoke/MethodHandles$Lookup.";
    private static final String INVOKE = "java/lang/reflect/Method.invoke(" + OBJECT + "[" + OBJECT + ")" + OBJECT;

    private ClassRules() {}

    static void add(Rules rules) {
        loading(rules);
        aliases(rules);
        initialization(rules);
        reflection(rules);
        indirectCalls(rules);
        linking(rules);
        mockito(rules);
    }

    private static void loading(Rules rules) {
        String loader = "java/lang/ClassLoader.";
        // The constructor calls this method last.
        rules.enter(loader + "nameAndId(" + LOADER + ")" + STRING, "ProgramLoaders.created");
        rules.returns(loader + "getSystemClassLoader()" + LOADER, "ProgramLoaders.systemLoader");
        rules.answer(
                loader + "getClassLoadingLock(" + STRING + ")" + OBJECT,
                "ProgramLoaders.isSerial",
                "ProgramLoaders.serialLock");
        rules.answerIf(loader + "loadClass(" + STRING + ")" + CLASS, "ProgramLoaders.isHook", "ProgramLoaders.hook");
        rules.before(loader + "loadClass(" + STRING + ")" + CLASS, "ProgramLoaders.beginsLoading");
        rules.after(loader + "loadClass(" + STRING + ")" + CLASS, "ProgramLoaders.endsLoading");
        // Shared classes are loaded once for all runs, so loading them must not take simulated time.
        rules.outsideIf(loader + "loadClass(" + STRING + "Z)" + CLASS, "ProgramLoaders.isOfHost");
        rules.answer(loader + "loadClass(" + STRING + "Z)" + CLASS, "LauncherHooks.isReused", "LauncherHooks.load");
        String urls = "java/net/URLClassLoader.";
        rules.answer(urls + "findClass(" + STRING + ")" + CLASS, "LauncherHooks.isReused", "LauncherHooks.find");
        for (String parent : List.of("", LOADER)) {
            rules.returns(
                    urls + "newInstance([Ljava/net/URL;" + parent + ")Ljava/net/URLClassLoader;",
                    "LauncherHooks.constructed");
        }
        rules.returns(
                loader + "defineClass(" + STRING + "[BIILjava/security/ProtectionDomain;)" + CLASS,
                "HashHooks.defined");
        rules.returns(
                "java/lang/invoke/MethodHandles$Lookup$ClassDefiner.defineClass(Z" + OBJECT + ")" + CLASS,
                "HashHooks.defined");
        String options =
                "Z[Ljava/lang/invoke/MethodHandles$Lookup$ClassOption;)Ljava/lang/invoke/MethodHandles$Lookup;";
        rules.replaceFirstArgument(LOOKUP + "defineHiddenClass([B" + options, "ProgramLoaders.hiddenClass");
        rules.replaceFirstArgument(
                LOOKUP + "defineHiddenClassWithClassData([B" + OBJECT + options, "ProgramLoaders.hiddenClass");
        // With --patch-module, the first call of ModuleFinder.ofSystem in a JVM reads the patches from the real disk.
        String module = "Ljava/lang/module/ModuleReference;";
        rules.outside("jdk/internal/module/ModulePatcher.patchIfNeeded(" + module + ")" + module);
        rules.outside("sun/instrument/InstrumentationImpl.transform(Ljava/lang/Module;" + LOADER + STRING + CLASS
                + "Ljava/security/ProtectionDomain;[BZ)[B");
    }

    private static void aliases(Rules rules) {
        String loader = "java/lang/ClassLoader.";
        rules.replaceFirstArgument(LOOKUP + "defineClass([B)" + CLASS, "AliasHooks.defines");
        rules.replaceFirstArgument(
                loader + "defineClass(" + STRING + "[BIILjava/security/ProtectionDomain;)" + CLASS,
                "AliasHooks.defines");
        rules.replaceFirstArgument(loader + "findLoadedClass(" + STRING + ")" + CLASS, "AliasHooks.finds");
        for (String more : List.of("", CLASS, "Z" + LOADER, "Z" + LOADER + CLASS)) {
            rules.replaceFirstArgument("java/lang/Class.forName(" + STRING + more + ")" + CLASS, "AliasHooks.finds");
        }
        rules.returns("java/lang/Throwable.getMessage()" + STRING, "Names.message");
        rules.returns("java/lang/NullPointerException.getMessage()" + STRING, "Names.message");
        // Up to JDK 21, reflection generates classes, which must use the names that the JVM knows.
        rules.outside("jdk/internal/reflect/AccessorGenerator.getClassName(" + CLASS + "Z)" + STRING);
    }

    private static void initialization(Rules rules) {
        String forName = "java/lang/Class.forName(" + STRING;
        for (String more : List.of("", CLASS, "Z" + LOADER, "Z" + LOADER + CLASS)) {
            rules.returns(forName + more + ")" + CLASS, "InitHooks.forName");
        }
        rules.enter(forName + ")" + CLASS, "JvmInitializers.await");
        rules.enter(forName + "Z" + LOADER + ")" + CLASS, "JvmInitializers.await");
        rules.enter("jdk/internal/misc/Unsafe.ensureClassInitialized(" + CLASS + ")V", "JvmInitializers.await");

        // After JDK 17, reflection accesses fields through method handles.
        rules.enter(
                "java/lang/reflect/Field.getFieldAccessor(" + OBJECT + ")Ljdk/internal/reflect/FieldAccessor;",
                "InitHooks.accesses");
        rules.returns(
                "java/lang/invoke/DirectMethodHandle.staticBase(" + OBJECT + ")" + OBJECT, "InitHooks.staticBase");
        rules.enter(INVOKE, "InitHooks.invokes");
        rules.enter("java/lang/reflect/Constructor.newInstance([" + OBJECT + ")" + OBJECT, "InitHooks.constructs");
        String constructor = "Ljava/lang/reflect/Constructor;";
        rules.enter(
                "jdk/internal/reflect/ReflectionFactory.generateConstructor(" + CLASS + constructor + ")" + constructor,
                "InitHooks.allocates");

        String varHandle = ")Ljava/lang/invoke/VarHandle;";
        rules.returns(LOOKUP + "findStaticVarHandle(" + CLASS + STRING + CLASS + varHandle, "InitHooks.varHandle");
        rules.returns(LOOKUP + "unreflectVarHandle(" + FIELD + varHandle, "InitHooks.varHandle");
        rules.returns(LOOKUP + "ensureInitialized(" + CLASS + ")" + CLASS, "InitHooks.ensureInitialized");

        String unsafe = "sun/misc/Unsafe.";
        rules.enter(unsafe + "ensureClassInitialized(" + CLASS + ")V", "InitHooks.initializes");
        rules.enter(unsafe + "allocateInstance(" + CLASS + ")" + OBJECT, "InitHooks.initializes");
        rules.returns(unsafe + "shouldBeInitialized(" + CLASS + ")Z", "InitHooks.shouldBeInitialized");
        rules.returns(unsafe + "staticFieldBase(" + FIELD + ")" + OBJECT, "InitHooks.staticFieldBase");
        rules.returns(unsafe + "staticFieldOffset(" + FIELD + ")J", "InitHooks.staticFieldOffset");
    }

    private static void reflection(Rules rules) {
        for (String member : List.of("Method", "Constructor")) {
            String all = member + "s()[Ljava/lang/reflect/" + member + ";";
            rules.returns("java/lang/Class.get" + all, "ReflectionHooks.sorted");
            rules.returns("java/lang/Class.getDeclared" + all, "ReflectionHooks.sorted");
            rules.enter(
                    "java/lang/Class.privateGetDeclared" + all.replace("()", "(Z)"), "LinkOrder.lists" + member + "s");
        }
        for (String member : List.of("Field", "Method")) {
            String all = "[Ljava/lang/reflect/" + member + ";";
            rules.returns(
                    "jdk/internal/reflect/Reflection.filter" + member + "s(" + CLASS + all + ")" + all,
                    "ReflectionHooks.original");
        }
    }

    private static void indirectCalls(Rules rules) {
        rules.answer(INVOKE, "IndirectCalls.isHooked", "IndirectCalls.invoke");
        String handle = ")Ljava/lang/invoke/MethodHandle;";
        String nameAndType = STRING + "Ljava/lang/invoke/MethodType;" + handle;
        rules.returns(LOOKUP + "findStatic(" + CLASS + nameAndType, "IndirectCalls.found");
        rules.returns(LOOKUP + "findVirtual(" + CLASS + nameAndType, "IndirectCalls.found");
        rules.returns(LOOKUP + "unreflect(Ljava/lang/reflect/Method;" + handle, "IndirectCalls.found");
        rules.returns(LOOKUP + "bind(" + OBJECT + nameAndType, "IndirectCalls.bound");
        for (String access : List.of("Getter", "Setter")) {
            rules.returns(LOOKUP + "find" + access + "(" + CLASS + STRING + CLASS + handle, "FieldHandles.found");
            rules.returns(LOOKUP + "findStatic" + access + "(" + CLASS + STRING + CLASS + handle, "FieldHandles.found");
            rules.returns(LOOKUP + "unreflect" + access + "(Ljava/lang/reflect/Field;" + handle, "FieldHandles.found");
        }
    }

    private static void linking(Rules rules) {
        String link = "java/lang/invoke/MethodHandleNatives.linkCallSite(" + OBJECT;
        String rest = OBJECT.repeat(4) + "[" + OBJECT + ")Ljava/lang/invoke/MemberName;";
        rules.outsideIf(link + rest, "LinkHooks.isShared");
        rules.outsideIf(link + "I" + rest, "LinkHooks.isShared");

        // Only the first call of a VarHandle links its call site, so the synchronization of that work must not count.
        rules.outside("java/lang/invoke/MethodHandleNatives.linkMethod(" + CLASS + "I" + CLASS + STRING + OBJECT + "["
                + OBJECT + ")Ljava/lang/invoke/MemberName;");

        // The JDK permanently caches handles for classes of the system class loader, which must be the real one here.
        rules.outside(LOOKUP + "canBeCached(B" + CLASS + "Ljava/lang/invoke/MemberName;)Z");

        String builder = "java/lang/reflect/Proxy$ProxyBuilder";
        for (String context : List.of("Ljava/lang/Module;", "L" + builder + "$ProxyClassContext;")) {
            rules.enter(
                    builder + ".defineProxyClass(" + context + "Ljava/util/List;)" + CLASS, "LinkHooks.definesProxy");
        }
        String atomic = "java/util/concurrent/atomic/Atomic";
        rules.callWithin(builder, atomic + "Long.getAndIncrement()J", "LinkHooks.proxyNumber");
        rules.callWithin(builder, atomic + "Integer.incrementAndGet()I", "LinkHooks.proxyModule");
    }

    private static void mockito(Rules rules) {
        rules.outside(Mockito.generators());
        rules.before(Mockito.HANDLER, "LoopHooks.callsMock");
        // A lookup must not assign identity hashes.
        rules.callWithin(
                Mockito.LOOKUP_KEY, "java/lang/System.identityHashCode(" + OBJECT + ")I", "HashHooks.existingHash");
    }
}
