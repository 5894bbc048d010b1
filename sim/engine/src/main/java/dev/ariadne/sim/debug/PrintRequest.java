package dev.ariadne.sim.debug;

import dev.ariadne.sim.agent.probe.Probes;
import java.util.ArrayList;
import java.util.List;

/**
 * A source line, and the expressions to print before each of its executions.
 *
 * @param expressions empty for all local variables
 */
public record PrintRequest(Probes.Line line, List<Expression> expressions) {
    /**
     * Parses text such as {@code Ledger.java:21 request, balance; Client.java:8}.
     *
     * @throws IllegalArgumentException with the expected syntax and the place of the error
     */
    public static List<PrintRequest> parse(String text) {
        ExpressionParser parser = new ExpressionParser(text);
        List<PrintRequest> requests = new ArrayList<>();
        do {
            String place = parser.require("[^\\s:;]+:[1-9]\\d{0,8}", "a source line such as Ledger.java:21");
            int colon = place.indexOf(':');
            List<Expression> expressions = new ArrayList<>();
            if (!parser.isAt(";|$")) {
                do {
                    expressions.add(parser.expression());
                } while (parser.skip(","));
            }
            requests.add(new PrintRequest(
                    new Probes.Line(place.substring(0, colon), Integer.parseInt(place.substring(colon + 1))),
                    expressions));
        } while (parser.skip(";") && !parser.isAt("$"));
        parser.require("$", "a field, a method call, an index, ',' or ';' (operators are not supported)");
        return requests;
    }
}
