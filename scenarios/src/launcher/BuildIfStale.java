/**
 * Builds a clone for {@code ariadne.cmd} if its sources have changed, and writes the class path to a file of arguments for {@code java}. A batch file
 * can neither compare the times of files nor hold so long a class path.
 */
final class BuildIfStale {
    private static final List<String> MODULES = List.of(
            "raft",
            "kvstore",
            "kvstore/cli",
            "sim/host",
            "sim/agent",
            "sim/computer",
            "sim/testkit",
            "sim/engine",
            "sim",
            "sim/linux",
            "checker",
            "scenarios",
            "scenarios/lab");

    public static void main(String[] arguments) throws IOException, InterruptedException {
        Path home = Path.of(arguments[0]).toAbsolutePath().normalize();
        Path target = home.resolve("scenarios/lab/target");
        Path result = target.resolve("ariadne.arguments");
        if (Files.exists(result) && !hasChangedSince(home, Files.getLastModifiedTime(result))) {
            return;
        }
        System.err.println("ariadne: building (the first build also downloads libraries)...");
        Files.deleteIfExists(result);
        FileTime start = FileTime.from(Instant.now()); // an edit during the build must trigger another build
        if (!build(home)) {
            System.err.println("ariadne: the build failed");
            System.exit(2);
        }
        String classPath = target.resolve("classes") + ";" + Files.readString(target.resolve("ariadne.libraries"));
        // The Java launcher reads this file in the encoding of the system.
        String text = "-cp \"" + classPath.replace('\\', '/') + "\"";
        Files.write(result, text.getBytes(System.getProperty("native.encoding")));
        Files.setLastModifiedTime(result, start);
    }

    private static boolean hasChangedSince(Path home, FileTime built) throws IOException {
        List<String> sources =
                new ArrayList<>(List.of("pom.xml", "scenarios/src/guests", "template/pom.xml", "template/src"));
        for (String module : MODULES) {
            sources.addAll(List.of(module + "/pom.xml", module + "/src/main"));
        }
        for (String source : sources) {
            try (Stream<Path> newer = Files.find(
                    home.resolve(source),
                    Integer.MAX_VALUE,
                    (path, file) -> file.lastModifiedTime().compareTo(built) > 0)) {
                if (newer.findAny().isPresent()) {
                    return true;
                }
            }
        }
        return false;
    }

    /** Runs Maven, which must use neither the standard input nor the standard output of the command. */
    private static boolean build(Path home) throws InterruptedException {
        String command =
                "mvn.cmd -q -B -T 1C -Dmaven.test.skip -DincludeScope=runtime -Dmdep.outputFile=target/ariadne.libraries"
                        + " -pl scenarios/lab -am compile org.apache.maven.plugins:maven-dependency-plugin:3.11.0:build-classpath";
        try {
            Process maven = new ProcessBuilder(command.split(" "))
                    .directory(home.toFile())
                    .redirectErrorStream(true)
                    .start();
            maven.getOutputStream().close();
            maven.getInputStream().transferTo(System.err);
            return maven.waitFor() == 0;
        } catch (IOException e) {
            System.err.println("ariadne: Maven was not found; install it, or add mvn.cmd to the PATH");
            return false;
        }
    }
}
