package dev.ariadne.scenarios.machines;

import dev.ariadne.sim.world.Draws;
import java.security.SecureRandom;

/** A reproducible source of key material, for cryptography that runs outside the machines. */
public final class SeededRandom extends SecureRandom {
    private static final long serialVersionUID = 1;

    private final transient Draws draws;

    public SeededRandom(Draws draws) {
        this.draws = draws;
    }

    @Override
    public void nextBytes(byte[] bytes) {
        for (int i = 0; i < bytes.length; i++) {
            bytes[i] = (byte) draws.nextLong();
        }
    }
}
