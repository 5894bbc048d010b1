package dev.ariadne.sim.debug;

import dev.ariadne.sim.debug.Expression.Evaluation;
import dev.ariadne.sim.debug.Expression.Scope;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Parses Java expressions that consist of variables, literals, fields, method calls and indexes. */
final class ExpressionParser {
    private static final String NAME = "\\p{javaJavaIdentifierStart}\\p{javaJavaIdentifierPart}*";

    private final String text;
    private int at;

    ExpressionParser(String text) {
        this.text = text;
    }

    private Matcher next(String pattern) {
        while (at < text.length() && Character.isWhitespace(text.charAt(at))) {
            at++;
        }
        return Pattern.compile(pattern).matcher(text).region(at, text.length());
    }

    boolean isAt(String pattern) {
        return next(pattern).lookingAt();
    }

    private @Nullable String take(String pattern) {
        Matcher matcher = next(pattern);
        if (!matcher.lookingAt()) {
            return null;
        }
        at = matcher.end();
        return matcher.group();
    }

    boolean skip(String symbol) {
        return take(Pattern.quote(symbol)) != null;
    }

    String require(String pattern, String expected) {
        String token = take(pattern);
        if (token == null) {
            throw new IllegalArgumentException("expected " + expected
                    + (at == text.length() ? " at the end" : " at '" + text.substring(at) + "'"));
        }
        return token;
    }

    Expression expression() {
        int start = at;
        Evaluation evaluation = chain();
        return new Expression(text.substring(start, at).strip(), evaluation);
    }

    private Evaluation chain() {
        Evaluation result = primary();
        while (isAt("[.\\[]")) {
            Evaluation receiver = result;
            if (skip("[")) {
                Evaluation index = chain();
                require("]", "']'");
                result = scope -> Members.element(receiver.in(scope), index.in(scope));
                continue;
            }
            skip(".");
            String name = require(NAME, "the name of a field or method");
            if (skip("(")) {
                List<Evaluation> arguments = arguments();
                result = scope -> Members.call(receiver.in(scope), name, values(arguments, scope));
            } else {
                result = scope -> Members.field(receiver.in(scope), name);
            }
        }
        return result;
    }

    private Evaluation primary() {
        String string = take("\"[^\"]*\"");
        if (string != null) {
            return scope -> string.substring(1, string.length() - 1);
        }
        String number = take("-?\\d{1,18}L?");
        if (number != null) {
            long value = Long.parseLong(number.replace("L", ""));
            return number.endsWith("L") || value != (int) value ? scope -> value : scope -> (int) value;
        }
        String name = require(NAME, "a variable, a number or a string");
        if (skip("(")) {
            List<Evaluation> arguments = arguments();
            return scope -> Members.callInScope(scope, name, values(arguments, scope));
        }
        return switch (name) {
            case "null" -> scope -> null;
            case "true", "false" -> scope -> Boolean.valueOf(name);
            default -> scope -> Members.variable(scope, name);
        };
    }

    private List<Evaluation> arguments() {
        List<Evaluation> arguments = new ArrayList<>();
        if (!skip(")")) {
            do {
                arguments.add(chain());
            } while (skip(","));
            require("\\)", "',' or ')'");
        }
        return arguments;
    }

    private static @Nullable Object[] values(List<Evaluation> arguments, Scope scope)
            throws ReflectiveOperationException {
        @Nullable Object[] values = new @Nullable Object[arguments.size()];
        for (int i = 0; i < values.length; i++) {
            values[i] = arguments.get(i).in(scope);
        }
        return values;
    }
}
