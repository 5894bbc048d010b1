package engines;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.FutureTask;

/** The code that every test calls. It needs the build's settings, and it would take ten minutes on the real JVM. */
public final class Greeting {
    private Greeting() {}

    public static String afterTenMinutes() throws Exception {
        if (!"Ariadne".equals(System.getProperty("java.vendor"))) {
            throw new IllegalStateException("This test must run on a simulated machine.");
        }
        FutureTask<String> task = new FutureTask<>(() -> {
            Thread.sleep(600_000);
            return Files.readString(Path.of(System.getProperty("greeting.file")))
                    .strip();
        });
        new Thread(task).start();
        return task.get() + " " + System.getenv("GREETING");
    }
}
