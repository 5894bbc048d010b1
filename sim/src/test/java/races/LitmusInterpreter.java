package races;

import dev.ariadne.sim.junit.OnMachine;
import dev.ariadne.sim.litmus.Litmus;
import dev.ariadne.sim.litmus.Litmus.Step;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import searching.Launches;

/** Runs the current {@link Litmus} program for {@link MemoryModelTest}. It has its own enums, because each call of a shared class counts as synchronization. */
@EnabledIf(Launches.IS_LAUNCHED)
class LitmusInterpreter {
    private static final VarHandle ELEMENT = MethodHandles.arrayElementVarHandle(int[].class);

    private enum Storage {
        FIELD,
        VOLATILE_FIELD,
        ARRAY,
        ATOMIC
    }

    private enum Operation {
        READ,
        WRITE,
        GET_AND_SET,
        COMPARE_AND_EXCHANGE,
        FENCE
    }

    private enum Mode {
        PLAIN,
        OPAQUE,
        ACQUIRE,
        RELEASE,
        VOLATILE
    }

    /** A variable in one of the four kinds of storage. The plain or volatile accesses are direct where Java permits that. */
    private static final class Variable {
        private final Storage storage;
        private final VarHandle handle;
        private final int[] array = new int[1];
        private final AtomicInteger atomic = new AtomicInteger();
        private int plain;
        private volatile int strong;

        Variable(Storage storage) throws ReflectiveOperationException {
            this.storage = storage;
            handle = storage == Storage.ARRAY
                    ? ELEMENT
                    : MethodHandles.lookup()
                            .findVarHandle(Variable.class, storage == Storage.FIELD ? "plain" : "strong", int.class);
        }

        int read(Mode mode) {
            boolean isArray = storage == Storage.ARRAY;
            if (storage == Storage.ATOMIC) {
                return mode == Mode.PLAIN
                        ? atomic.getPlain()
                        : mode == Mode.OPAQUE
                                ? atomic.getOpaque()
                                : mode == Mode.ACQUIRE ? atomic.getAcquire() : atomic.get();
            } else if (mode == Mode.PLAIN) {
                return isArray ? array[0] : storage == Storage.FIELD ? plain : (int) handle.get(this);
            } else if (mode == Mode.OPAQUE) {
                return isArray ? (int) handle.getOpaque(array, 0) : (int) handle.getOpaque(this);
            } else if (mode == Mode.ACQUIRE) {
                return isArray ? (int) handle.getAcquire(array, 0) : (int) handle.getAcquire(this);
            }
            return isArray
                    ? (int) handle.getVolatile(array, 0)
                    : storage == Storage.FIELD ? (int) handle.getVolatile(this) : strong;
        }

        void write(Mode mode, int value) {
            switch (storage) {
                case ATOMIC -> {
                    switch (mode) {
                        case PLAIN -> atomic.setPlain(value);
                        case OPAQUE -> atomic.setOpaque(value);
                        case RELEASE -> atomic.lazySet(value);
                        default -> atomic.set(value);
                    }
                }
                case ARRAY -> {
                    switch (mode) {
                        case PLAIN -> array[0] = value;
                        case OPAQUE -> handle.setOpaque(array, 0, value);
                        case RELEASE -> handle.setRelease(array, 0, value);
                        default -> handle.setVolatile(array, 0, value);
                    }
                }
                case FIELD, VOLATILE_FIELD -> writeField(mode, value);
            }
        }

        private void writeField(Mode mode, int value) {
            if (mode == Mode.PLAIN && storage == Storage.FIELD) {
                plain = value;
            } else if (mode == Mode.VOLATILE && storage == Storage.VOLATILE_FIELD) {
                strong = value;
            } else {
                switch (mode) {
                    case PLAIN -> handle.set(this, value);
                    case OPAQUE -> handle.setOpaque(this, value);
                    case RELEASE -> handle.setRelease(this, value);
                    default -> handle.setVolatile(this, value);
                }
            }
        }

        /** An atomic runs this operation inside the JDK, so that the reports from there are tested too. */
        int getAndSet(int value) {
            return switch (storage) {
                case ATOMIC -> atomic.getAndUpdate(any -> value);
                case ARRAY -> (int) handle.getAndSet(array, 0, value);
                case FIELD, VOLATILE_FIELD -> (int) handle.getAndSet(this, value);
            };
        }

        int compareAndExchange(Mode mode, int value) {
            if (storage == Storage.ATOMIC) {
                return mode == Mode.ACQUIRE
                        ? atomic.compareAndExchangeAcquire(0, value)
                        : mode == Mode.RELEASE
                                ? atomic.compareAndExchangeRelease(0, value)
                                : atomic.compareAndExchange(0, value);
            } else if (storage == Storage.ARRAY) {
                return (int) handle.compareAndExchange(array, 0, 0, value);
            }
            return mode == Mode.ACQUIRE
                    ? (int) handle.compareAndExchangeAcquire(this, 0, value)
                    : mode == Mode.RELEASE
                            ? (int) handle.compareAndExchangeRelease(this, 0, value)
                            : (int) handle.compareAndExchange(this, 0, value);
        }
    }

    private record Instruction(Operation operation, Mode mode, Variable variable, int index) {
        int execute() {
            switch (operation) {
                case READ -> {
                    return variable.read(mode);
                }
                case GET_AND_SET -> {
                    return variable.getAndSet(index + 1);
                }
                case COMPARE_AND_EXCHANGE -> {
                    return variable.compareAndExchange(mode, index + 1);
                }
                case WRITE -> variable.write(mode, index + 1);
                case FENCE -> {
                    switch (mode) {
                        case ACQUIRE -> VarHandle.acquireFence();
                        case RELEASE -> VarHandle.releaseFence();
                        default -> VarHandle.fullFence();
                    }
                }
            }
            return 0;
        }
    }

    @Test
    @OnMachine
    void run() throws Exception {
        Litmus program = Litmus.current;
        Storage storage = Storage.valueOf(program.storage.name());
        Variable[] variables = {new Variable(storage), new Variable(storage)};
        // This call initializes the tables of the switches, which would order the threads.
        new Instruction(Operation.WRITE, Mode.PLAIN, new Variable(Storage.ATOMIC), 0).execute();
        int[] results = new int[program.threads.stream().mapToInt(List::size).sum() + 2];
        List<Thread> threads = new ArrayList<>();
        int index = 0;
        for (List<Step> steps : program.threads) {
            Instruction[] code = new Instruction[steps.size()];
            for (int i = 0; i < code.length; i++) {
                Step step = steps.get(i);
                code[i] = new Instruction(
                        Operation.valueOf(step.operation().name()),
                        Mode.valueOf(step.mode().name()),
                        variables[step.variable()],
                        index++);
            }
            threads.add(new Thread(() -> {
                for (Instruction instruction : code) {
                    results[instruction.index] = instruction.execute();
                }
            }));
        }
        for (Thread thread : threads) {
            thread.start();
        }
        for (Thread thread : threads) {
            thread.join();
        }
        results[index] = variables[0].read(Mode.PLAIN);
        results[index + 1] = variables[1].read(Mode.PLAIN);
        program.outcomes.add(Arrays.toString(results));
    }
}
