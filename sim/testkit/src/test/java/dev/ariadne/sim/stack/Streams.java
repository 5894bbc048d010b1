package dev.ariadne.sim.stack;

import static com.google.common.base.Verify.verify;

import dev.ariadne.sim.process.Host;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Tracks the state of every stream in a run at both of its ends. */
final class Streams {
    final List<Stream> all = new ArrayList<>();

    /** The data that one end of a connection writes. */
    static final class Stream {
        final int name;
        final Host host;
        final TcpConnection writer;
        final int length;
        int written;

        /** Whether the writer has written all data and ended the stream. */
        boolean isEnded;

        /** Whether the reader has read all data and the end of the stream. */
        boolean isRead;

        boolean isBrokenOff;

        @Nullable
        IOException failure;

        Stream(int name, Host host, TcpConnection writer, int length) {
            this.name = name;
            this.host = host;
            this.writer = writer;
            this.length = length;
        }

        @Override
        public String toString() {
            return "stream " + name + " " + writer.local() + ">" + writer.remote() + ", " + written + " of " + length
                    + (isRead ? " read" : " not read") + (isBrokenOff ? ", broken off" : "") + ", " + failure;
        }
    }

    Stream add(Host host, TcpConnection writer, int length) {
        Stream stream = new Stream(all.size(), host, writer, length);
        all.add(stream);
        return stream;
    }

    Stream get(int name) {
        verify(name >= 0 && name < all.size(), "there is no stream %s", name);
        return all.get(name);
    }

    void breakOff(Stream stream) {
        stream.isBrokenOff = true;
    }

    void failed(Stream stream, IOException e) {
        stream.failure = e;
    }
}
