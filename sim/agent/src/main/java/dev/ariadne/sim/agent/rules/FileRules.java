package dev.ariadne.sim.agent.rules;

import dev.ariadne.sim.agent.HostSystem;

/** The rules for files: the streams and {@code File} of {@code java.io}, and the provider of the default file system. */
final class FileRules {
    private static final String INPUT = "java/io/FileInputStream.";
    private static final String OUTPUT = "java/io/FileOutputStream.";
    private static final String RANDOM = "java/io/RandomAccessFile.";
    private static final String DESCRIPTOR = "Ljava/io/FileDescriptor;";

    private FileRules() {}

    static void add(Rules rules, HostSystem host) {
        streams(rules);
        random(rules);
        file(rules);
        if (host != HostSystem.WINDOWS) {
            unixPaths(rules);
        }
        runtimeImage(rules);
        mappings(rules);
        fileSystem(rules, host);
    }

    private static void streams(Rules rules) {
        leaveOut(rules, INPUT + "open(Ljava/lang/String;)V", "StreamHooks.open");
        leaveOut(rules, OUTPUT + "open(Ljava/lang/String;Z)V", "StreamHooks.open");
        leaveOut(rules, "java/io/FileDescriptor.close()V", "StreamHooks.close");
        rules.leaveOut("java/io/FileCleanable.register(" + DESCRIPTOR + ")V", "StreamHooks.needsNoCleaner");
        rules.answerRequired(INPUT + "getChannel()Ljava/nio/channels/FileChannel;", "StreamHooks.getChannel");
        rules.answerRequired(RANDOM + "getChannel()Ljava/nio/channels/FileChannel;", "StreamHooks.getChannel");
        for (String standard : new String[] {"in", "out", "err"}) {
            rules.read("java/io/FileDescriptor." + standard, "StreamHooks.standard");
        }
        rules.call("java/io/FileDescriptor.sync()V", "StreamHooks.sync");
        for (String method : new String[] {
            "read()I",
            "read([B)I",
            "read([BII)I",
            "length()J",
            "position()J",
            "skip(J)J",
            "available()I",
            "isRegularFile()Z"
        }) {
            stream(rules, INPUT, method);
        }
        for (String method :
                new String[] {"write(I)V", "write([B)V", "write([BII)V", "getChannel()Ljava/nio/channels/FileChannel;"
                }) {
            stream(rules, OUTPUT, method);
        }
    }

    private static void random(Rules rules) {
        leaveOut(rules, RANDOM + "open(Ljava/lang/String;I)V", "StreamHooks.open");
        for (String method : new String[] {
            "read()I",
            "read([B)I",
            "read([BII)I",
            "write(I)V",
            "write([B)V",
            "write([BII)V",
            "writeBytes(Ljava/lang/String;)V",
            "writeChars(Ljava/lang/String;)V",
            "seek(J)V"
        }) {
            stream(rules, RANDOM, method);
        }
        rules.callWithin(RANDOM + "implReadLine()Ljava/lang/String;", RANDOM + "read0()I", "StreamHooks.readNext");
        // These methods are native in some releases, so their calls must be replaced.
        for (String method : new String[] {"getFilePointer()J", "length()J", "setLength(J)V"}) {
            rules.call(RANDOM + method, "StreamHooks." + Rules.nameOf(method));
            rules.callSuper(RANDOM + method, "SuperFileHooks." + Rules.nameOf(method));
        }
    }

    private static void leaveOut(Rules rules, String method, String hook) {
        rules.leaveOut(method, hook);
        rules.require(method);
    }

    private static void stream(Rules rules, String type, String method) {
        rules.answer(type + method, "StreamHooks.isOurs", "StreamHooks." + Rules.nameOf(method));
        if (!method.equals("isRegularFile()Z")) { // only later releases have it
            rules.require(type + method);
        }
    }

    private static void file(Rules rules) {
        for (String method : new String[] {
            "exists()Z",
            "isFile()Z",
            "isDirectory()Z",
            "isHidden()Z",
            "canRead()Z",
            "canWrite()Z",
            "canExecute()Z",
            "lastModified()J",
            "length()J",
            "list()[Ljava/lang/String;",
            "normalizedList()[Ljava/lang/String;",
            "getTotalSpace()J",
            "getFreeSpace()J",
            "getUsableSpace()J",
            "getCanonicalPath()Ljava/lang/String;",
            "getAbsolutePath()Ljava/lang/String;"
        }) {
            String hook = method.startsWith("normalizedList") ? "list" : Rules.nameOf(method);
            rules.answer("java/io/File." + method, "FileHooks.isOurs", "FileHooks." + hook);
            rules.require("java/io/File." + method);
        }
        for (String method : new String[] {
            "createNewFile()Z",
            "delete()Z",
            "deleteOnExit()V",
            "mkdir()Z",
            "renameTo(Ljava/io/File;)Z",
            "setLastModified(J)Z",
            "setReadOnly()Z",
            "setWritable(ZZ)Z",
            "setReadable(ZZ)Z",
            "setExecutable(ZZ)Z"
        }) {
            rules.answer("java/io/File." + method, "FileHooks.isOurs", "FileHooks." + Rules.nameOf(method));
            rules.require("java/io/File." + method);
        }
        rules.answerRequired(
                "java/io/File.createTempFile(Ljava/lang/String;Ljava/lang/String;Ljava/io/File;)Ljava/io/File;",
                "FileHooks.createTempFile");
    }

    private static void unixPaths(Rules rules) {
        String path = "sun/nio/fs/UnixPath";
        rules.answerRequired(path + ".toAbsolutePath()L" + path + ";", "FileHooks.toAbsolutePath");
        rules.answerRequired(
                path + ".toRealPath([Ljava/nio/file/LinkOption;)Ljava/nio/file/Path;", "FileHooks.toRealPath");
        String nio = "Ljava/nio/file/";
        rules.answerRequired(
                path + ".register(" + nio + "WatchService;[" + nio + "WatchEvent$Kind;[" + nio + "WatchEvent$Modifier;)"
                        + nio + "WatchKey;",
                "FileHooks.register");
        rules.returns(path + ".toUri()Ljava/net/URI;", "FileHooks.toUri");
        rules.require(path + ".toUri()Ljava/net/URI;");
        rules.answerRequired(
                "sun/nio/fs/MimeTypesFileTypeDetector.implProbeContentType(" + nio + "Path;)Ljava/lang/String;",
                "FileHooks.probeContentType");
    }

    /** The {@code jrt} file system has caches for the whole JVM, and reports the real time of the JDK's image. */
    private static void runtimeImage(Rules rules) {
        String jrt = "jdk/internal/jrtfs/";
        String node = "Ljdk/internal/jimage/ImageReader$Node;";
        rules.outside(
                jrt + "JrtFileSystemProvider.getTheFileSystem()Ljava/nio/file/FileSystem;",
                jrt + "SystemImage.open()L" + jrt + "SystemImage;",
                jrt + "SystemImage.open(Ljdk/internal/jimage/PreviewMode;)L" + jrt + "SystemImage;",
                jrt + "JrtFileSystem.checkNode(L" + jrt + "JrtPath;)" + node,
                jrt + "JrtFileSystem.getFileContent(L" + jrt + "JrtPath;)[B",
                jrt + "JrtFileSystem.cleanup()V");
        for (String time : new String[] {"creationTime", "lastAccessTime", "lastModifiedTime"}) {
            rules.answer(
                    jrt + "JrtFileAttributes." + time + "()Ljava/nio/file/attribute/FileTime;",
                    "FileHooks.installationTime");
        }
    }

    private static void mappings(Rules rules) {
        rules.answerRequired("java/nio/MappedMemoryUtils.force(" + DESCRIPTOR + "JZJJ)V", "MappingHooks.force");
        rules.answerRequired("java/nio/MappedMemoryUtils.isLoaded(JZJ)Z", "MappingHooks.isLoaded");
        rules.answer(
                "java/nio/channels/FileChannel.map(Ljava/nio/channels/FileChannel$MapMode;JJLjava/lang/foreign/Arena;)"
                        + "Ljava/lang/foreign/MemorySegment;",
                "MappingHooks.mapSegment");
    }

    /** The methods of the default file system that would reach the operating system without asking its provider. */
    private static void fileSystem(Rules rules, HostSystem host) {
        String general = host == HostSystem.WINDOWS ? "sun/nio/fs/WindowsFileSystem." : "sun/nio/fs/UnixFileSystem.";
        String specific = switch (host) {
            case LINUX -> "sun/nio/fs/LinuxFileSystem.";
            case MACOS -> "sun/nio/fs/BsdFileSystem.";
            case WINDOWS -> general;
        };
        String nio = "Ljava/nio/file/";
        for (String method : new String[] {
            general + "provider()" + nio + "spi/FileSystemProvider;",
            general + "getFileStores()Ljava/lang/Iterable;",
            general + "getUserPrincipalLookupService()" + nio + "attribute/UserPrincipalLookupService;",
            specific + "newWatchService()" + nio + "WatchService;",
            specific + "supportedFileAttributeViews()Ljava/util/Set;",
            "java/nio/file/spi/FileSystemProvider.installedProviders()Ljava/util/List;"
        }) {
            rules.answerRequired(method, "FileHooks" + Rules.nameOf(method).substring(method.indexOf('.')));
        }
        for (String method : new String[] {
            "java/nio/file/Files.provider(" + nio + "Path;)" + nio + "spi/FileSystemProvider;",
            "java/nio/channels/FileChannel.open(" + nio + "Path;Ljava/util/Set;[" + nio
                    + "attribute/FileAttribute;)Ljava/nio/channels/FileChannel;"
        }) {
            rules.enter(method, "RealFileReads.uses");
            rules.require(method);
        }
        rules.read("java/nio/file/TempFileHelper.tmpdir", "FileHooks.temporaryDirectory");
        rules.callWithin(
                "java/nio/file/Files.readAllBytes(" + nio + "Path;)[B",
                "java/nio/file/Files.newByteChannel(" + nio + "Path;[" + nio
                        + "OpenOption;)Ljava/nio/channels/SeekableByteChannel;",
                "FileHooks.newUninterruptibleChannel");
        rules.search("java/nio/file/Files", "java/nio/file/TempFileHelper");
    }
}
