package com.squareup;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.squareup.tape.QueueFile;
import java.io.File;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** Gives both major versions of Tape the same API. */
record Tape(QueueFile file) {
    Tape(String name) throws IOException {
        this(new QueueFile(new File(name)));
    }

    void add(String item) throws IOException {
        file.add(item.getBytes(UTF_8));
    }

    void remove() throws IOException {
        file.remove();
    }

    List<String> contents() throws IOException {
        List<String> items = new ArrayList<>();
        file.forEach((in, length) -> items.add(new String(in.readNBytes(length), UTF_8)));
        return items;
    }
}
