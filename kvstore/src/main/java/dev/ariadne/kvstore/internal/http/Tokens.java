package dev.ariadne.kvstore.internal.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.hash.HashCode;
import com.google.common.hash.Hashing;
import dev.ariadne.raft.storage.FileErrors;
import java.io.IOException;
import java.nio.charset.MalformedInputException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/**
 * The accepted bearer tokens, read from a file with one token per line. All of them are valid, so a new token can be
 * added before the old one is removed. The first token is the one to send to other nodes.
 */
public final class Tokens {
    public static final Tokens NONE = new Tokens(List.of());

    /** The bearer token syntax of RFC 6750, with a minimum length that prevents guessing. */
    private static final Pattern TOKEN = Pattern.compile("[A-Za-z0-9._~+/-]{16,1000}=*");

    private final List<String> tokens;

    /** The tokens' hashes. They all have the same length, so comparing them does not reveal the length of a token. */
    private final List<byte[]> digests;

    private Tokens(List<String> tokens) {
        this.tokens = tokens;
        this.digests = tokens.stream().map(Tokens::digest).toList();
    }

    /** @throws IOException with a one-line message that never includes the file's contents */
    public static Tokens read(Path file) throws IOException {
        List<String> tokens = new ArrayList<>();
        try {
            for (String line : Files.readAllLines(file, UTF_8)) {
                String token = line.strip();
                if (TOKEN.matcher(token).matches()) {
                    tokens.add(token);
                } else if (!token.isEmpty()) {
                    throw new IOException(
                            file
                                    + " contains an invalid token: each line must have 16 to 1000 characters from A-Z a-z 0-9 . _ ~ + / -");
                }
            }
        } catch (FileSystemException e) {
            throw new IOException("cannot read " + FileErrors.line(e), e);
        } catch (MalformedInputException e) {
            throw new IOException(file + " is not UTF-8 text", e);
        }
        if (tokens.isEmpty()) {
            throw new IOException(file + " contains no token: generate one with openssl rand -hex 32");
        }
        return new Tokens(List.copyOf(tokens));
    }

    public boolean isEmpty() {
        return tokens.isEmpty();
    }

    /** Returns the token to send. The set must not be empty. */
    public String first() {
        return tokens.get(0);
    }

    /**
     * Returns whether a token is accepted. The running time depends on the length of the argument, but not on its
     * content.
     */
    boolean has(String shown) {
        byte[] digest = digest(shown);
        boolean found = false;
        for (byte[] known : digests) {
            found |= MessageDigest.isEqual(known, digest);
        }
        return found;
    }

    private static byte[] digest(String token) {
        HashCode hash = Hashing.sha256().hashString(token, UTF_8);
        return hash.asBytes();
    }
}
