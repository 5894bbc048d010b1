package programs;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.Future;

/** Fails in the way that its argument names, or prints its view of its process. */
@SuppressWarnings("FutureReturnValueIgnored") // that is the mistake under test
public final class Mishaps {
    private Mishaps() {}

    public static void main(String[] arguments) throws Exception {
        ExecutorService executor = Executors.newSingleThreadExecutor();
        switch (arguments[0]) {
            case "handled" -> {
                Thread.setDefaultUncaughtExceptionHandler((thread, thrown) -> {});
                new Thread(Mishaps::violate).start();
            }
            case "submitted" -> executor.submit(Mishaps::violate);
            case "async" -> CompletableFuture.runAsync(Mishaps::violate, executor);
            case "forked" -> ForkJoinPool.commonPool().submit(Mishaps::violate);
            case "retrieved" -> {
                for (Future<?> future : List.of(
                        executor.submit(Mishaps::violate),
                        CompletableFuture.runAsync(Mishaps::violate),
                        ForkJoinPool.commonPool().submit(Mishaps::violate))) {
                    Cases.tell("result", future::get);
                }
            }
            case "wrapped" -> CompletableFuture.runAsync(Mishaps::violate).join();
            case "exception" -> new Thread(() -> Integer.parseInt("x"), "parser").start();
            case "heap" -> handleFullHeap();
            case "storage" -> System.loadLibrary("rocksdbjni");
            case "library" ->
                System.load(Files.writeString(Path.of("/tmp/libsum.so"), "text").toString());
            case "process" -> describe();
            default -> throw new IllegalArgumentException(arguments[0]);
        }
        Thread.sleep(100);
        executor.shutdown();
    }

    private static void violate() {
        throw new AssertionError("invariant");
    }

    private static void describe() throws InterruptedException {
        Thread main = Thread.currentThread();
        ThreadGroup root = main.getThreadGroup().getParent();
        System.out.println(
                "main " + main.getId() + " in " + main.getThreadGroup().getName() + " under " + root.getName());
        System.out.println("threads " + root.activeCount() + ", processes "
                + ProcessHandle.allProcesses().count());
        System.out.println("host " + new ProcessBuilder().environment().get("HOSTNAME"));
        Cases.tell("pipeline", () -> ProcessBuilder.startPipeline(List.of(new ProcessBuilder("true"))));
        Thread early = new Thread(() -> System.out.println("interrupted " + Thread.interrupted()));
        early.interrupt();
        synchronized (early) {
            early.start();
            early.join(Long.MAX_VALUE);
        }
        System.out.println("alive " + early.isAlive());
    }

    /** Throws the JVM's error instead of filling the heap, which other tests share. */
    private static void handleFullHeap() {
        try {
            throw new OutOfMemoryError("Java heap space");
        } catch (Throwable e) {
            System.out.println("continuing after " + e);
        }
    }
}
