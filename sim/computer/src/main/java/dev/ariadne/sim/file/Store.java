package dev.ariadne.sim.file;

import dev.ariadne.sim.disk.FileTree;
import java.io.IOException;
import java.nio.file.FileStore;
import java.nio.file.attribute.BasicFileAttributeView;
import java.nio.file.attribute.FileAttributeView;
import java.nio.file.attribute.FileOwnerAttributeView;
import java.nio.file.attribute.FileStoreAttributeView;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.UserDefinedFileAttributeView;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** A file system of a machine. */
final class Store extends FileStore {
    private final SimFiles files;
    private final Volume volume;

    Store(SimFiles files, Volume volume) {
        this.volume = volume;
        this.files = files;
    }

    @Override
    public String name() {
        return volume.device;
    }

    @Override
    public String type() {
        return volume.type;
    }

    @Override
    public boolean isReadOnly() {
        return volume == Volume.INSTALLED;
    }

    @Override
    public long getTotalSpace() {
        return volume == Volume.DISK ? FileTree.BYTES : 0;
    }

    @Override
    public long getUsableSpace() throws IOException {
        return volume == Volume.DISK ? files.call(files.tree()::room) : 0;
    }

    @Override
    public long getUnallocatedSpace() throws IOException {
        return getUsableSpace();
    }

    @Override
    public boolean supportsFileAttributeView(Class<? extends FileAttributeView> type) {
        return List.of(
                        BasicFileAttributeView.class,
                        PosixFileAttributeView.class,
                        FileOwnerAttributeView.class,
                        UserDefinedFileAttributeView.class)
                .contains(type);
    }

    @Override
    public boolean supportsFileAttributeView(String name) {
        return List.of("basic", "posix", "unix", "owner", "user").contains(name);
    }

    @Override
    public <V extends FileStoreAttributeView> @Nullable V getFileStoreAttributeView(Class<V> type) {
        Objects.requireNonNull(type);
        return null;
    }

    @Override
    public Object getAttribute(String attribute) throws IOException {
        return switch (attribute) {
            case "totalSpace" -> getTotalSpace();
            case "usableSpace" -> getUsableSpace();
            case "unallocatedSpace" -> getUnallocatedSpace();
            default -> throw new UnsupportedOperationException("'" + attribute + "' not recognized");
        };
    }

    @Override
    public long getBlockSize() {
        return SimAttributes.BLOCK_BYTES;
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Store store && store.volume == volume;
    }

    @Override
    public int hashCode() {
        return (int) volume.number;
    }

    @Override
    public String toString() {
        return volume.mountPoint + " (" + volume.device + ")";
    }
}
