package dev.ariadne.sim.file;

import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;

/** The basic attributes of a file. As in the JDK, a program cannot cast this object to POSIX attributes. */
final class BasicAttributes implements BasicFileAttributes {
    private final SimAttributes all;

    BasicAttributes(SimAttributes all) {
        this.all = all;
    }

    @Override
    public FileTime lastModifiedTime() {
        return all.lastModifiedTime();
    }

    @Override
    public FileTime lastAccessTime() {
        return all.lastAccessTime();
    }

    @Override
    public FileTime creationTime() {
        return all.creationTime();
    }

    @Override
    public boolean isRegularFile() {
        return all.isRegularFile();
    }

    @Override
    public boolean isDirectory() {
        return all.isDirectory();
    }

    @Override
    public boolean isSymbolicLink() {
        return all.isSymbolicLink();
    }

    @Override
    public boolean isOther() {
        return all.isOther();
    }

    @Override
    public long size() {
        return all.size();
    }

    @Override
    public Object fileKey() {
        return all.fileKey();
    }
}
