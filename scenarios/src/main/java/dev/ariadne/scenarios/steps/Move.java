package dev.ariadne.scenarios.steps;

import com.google.common.base.Splitter;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** One line of a plan: a move of the adversary, with its arguments as text. */
record Move(Verb verb, List<String> arguments) {

    Move {
        arguments = List.copyOf(arguments);
    }

    /** @throws IllegalArgumentException if the line is not a move; the message lists the moves */
    static Move parse(String line) {
        for (Verb verb : Verb.values()) {
            Move move = verb.parse(line);
            if (move != null) {
                return move;
            }
        }
        throw new IllegalArgumentException("'" + line + "' is not a move; the moves are "
                + Stream.of(Verb.values()).map(verb -> "'" + verb.syntax + "'").collect(Collectors.joining(", ")));
    }

    String word(int position) {
        return arguments.get(position);
    }

    int number(int position) {
        return Integer.parseInt(word(position));
    }

    List<Integer> nodes(int position) {
        return Splitter.on(',')
                .splitToStream(word(position))
                .map(Integer::valueOf)
                .toList();
    }

    /** Returns the nodes of all arguments. */
    List<Integer> allNodes() {
        return IntStream.range(0, arguments.size())
                .filter(position -> verb.parameters.get(position).startsWith("NODE"))
                .mapToObj(this::nodes)
                .flatMap(List::stream)
                .toList();
    }

    @Override
    public String toString() {
        return verb.format(arguments);
    }
}
