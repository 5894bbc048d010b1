package dev.ariadne.sim.check;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import com.google.common.collect.ImmutableList;
import dev.ariadne.sim.agent.install.Agent;
import java.io.BufferedReader;
import java.io.StringReader;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Scanner;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingDeque;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.commons.io.LineIterator;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class ProgrammingErrorsTest {
    @BeforeAll
    static void installAgent() {
        Agent.install();
    }

    static Stream<Callable<?>> outages() {
        return Stream.of(
                () -> new Scanner("").nextLine(),
                () -> new Scanner("").next(),
                () -> new Scanner("").nextInt(),
                () -> new Scanner("").match(),
                () -> new Scanner("").tokens().iterator().next(),
                () -> new BufferedReader(new StringReader(""))
                        .lines()
                        .iterator()
                        .next(),
                () -> new LineIterator(new StringReader("")).next(),
                () -> new ArrayBlockingQueue<>(1, false, List.of(1)).add(2),
                () -> new LinkedBlockingDeque<>(1).addAll(List.of(1, 2)));
    }

    static Stream<Callable<?>> errors() {
        return Stream.of(
                () -> new ArrayList<>().iterator().next(),
                () -> new HashMap<>().keySet().iterator().next(),
                () -> new ConcurrentHashMap<>().values().iterator().next(),
                () -> new TreeMap<>().firstKey(),
                () -> new ArrayDeque<>().pop(),
                () -> new ArrayBlockingQueue<>(1).remove(),
                () -> List.of().iterator().next(),
                () -> Set.of().iterator().next(),
                () -> Arrays.asList().iterator().next(),
                () -> Collections.emptyIterator().next(),
                () -> ImmutableList.of().iterator().next(),
                () -> Stream.empty().findFirst().orElseThrow(),
                () -> IntStream.empty().max().getAsInt(),
                () -> Pattern.compile("a").matcher("b").group(),
                () -> Stream.of(1, 1).collect(Collectors.toMap(key -> key, key -> key)),
                () -> {
                    List<Integer> list = new ArrayList<>(List.of(1));
                    list.forEach(list::add);
                    return list;
                });
    }

    @ParameterizedTest
    @MethodSource("outages")
    void end_of_an_input_or_of_a_capacity_is_not_a_programming_error(Callable<?> call) {
        Throwable thrown = catchThrowable(call::call);

        assertThat(thrown).isNotNull();
        assertThat(ProgrammingErrors.find(thrown)).isEmpty();
    }

    @ParameterizedTest
    @MethodSource("errors")
    void misuse_of_data_in_memory_is_a_programming_error(Callable<?> call) {
        assertThat(ProgrammingErrors.find(catchThrowable(call::call))).isPresent();
    }
}
