package com.squareup;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.squareup.tape2.QueueFile;
import java.io.File;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** Gives both major versions of Tape the same API. */
record Tape(QueueFile file) {
    Tape(String name) throws IOException {
        this(new QueueFile.Builder(new File(name)).build());
    }

    void add(String item) throws IOException {
        file.add(item.getBytes(UTF_8));
    }

    void remove() throws IOException {
        file.remove();
    }

    List<String> contents() throws IOException {
        List<String> items = new ArrayList<>();
        file.forEach(bytes -> items.add(new String(bytes, UTF_8)));
        return items;
    }
}
