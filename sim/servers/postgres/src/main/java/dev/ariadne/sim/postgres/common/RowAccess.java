package dev.ariadne.sim.postgres.common;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The rows that a SELECT or an UPDATE accesses, as far as they can be determined from its SQL text. This covers what ORMs generate and what people
 * usually write: conditions of the form {@code column = value}, joined by AND.
 *
 * @param key the columns that the WHERE clause compares with values
 * @param assigned the columns that an UPDATE sets
 * @param overwritten those assigned columns whose new value does not depend on the row
 */
record RowAccess(
        boolean isUpdate,
        Set<String> tables,
        Map<String, String> key,
        Set<String> assigned,
        Map<String, String> overwritten) {
    private static final Set<String> AFTER_WHERE =
            Set.of("returning", "order", "group", "limit", "offset", "fetch", "for");

    /** Returns null for other statements. */
    static @Nullable RowAccess of(Statement statement) {
        List<SqlToken> tokens = simplify(SqlToken.split(statement.sql));
        boolean isUpdate = !tokens.isEmpty() && tokens.get(0).is("update");
        if (tokens.isEmpty() || !(isUpdate || tokens.get(0).is("select")) || statement.error != null) {
            return null;
        }
        Set<String> tables = new TreeSet<>();
        for (int i = 0; i + 1 < tokens.size(); i++) {
            if (isUpdate ? i == 0 : tokens.get(i).is("from") || tokens.get(i).is("join")) {
                tables.add(tokens.get(i + 1).name());
            }
        }
        List<SqlToken> conditions = clause(tokens, "where", AFTER_WHERE);
        boolean hasAlternatives = conditions.stream().anyMatch(token -> token.is("or") || token.is("select"));
        Map<String, String> key = equalities(hasAlternatives ? List.of() : split(conditions, "and"), statement);
        List<List<SqlToken>> assignments = split(clause(tokens, "set", Set.of("where", "from", "returning")), ",");
        Set<String> assigned = new TreeSet<>();
        assignments.forEach(assignment -> assigned.add(assignment.get(0).name()));
        return new RowAccess(isUpdate, tables, key, assigned, equalities(assignments, statement));
    }

    /** Removes qualifiers and casts, so that {@code a.id = '1'::int8} becomes {@code id = '1'}. */
    private static List<SqlToken> simplify(List<SqlToken> tokens) {
        List<SqlToken> kept = new ArrayList<>();
        for (int i = 0; i < tokens.size(); i++) {
            boolean isQualifier = i + 1 < tokens.size() && tokens.get(i + 1).is(".");
            boolean isType = i > 0 && tokens.get(i - 1).is("::");
            if (!isQualifier
                    && !isType
                    && !tokens.get(i).is(".")
                    && !tokens.get(i).is("::")
                    && !tokens.get(i).is(";")) {
                kept.add(tokens.get(i));
            }
        }
        return kept;
    }

    private static List<SqlToken> clause(List<SqlToken> tokens, String keyword, Set<String> ends) {
        return tokens.stream()
                .dropWhile(token -> token.depth() > 0 || !token.is(keyword))
                .skip(1)
                .takeWhile(token -> token.depth() > 0 || ends.stream().noneMatch(token::is))
                .toList();
    }

    /** Splits a clause into parts without their parentheses. */
    private static List<List<SqlToken>> split(List<SqlToken> clause, String separator) {
        List<List<SqlToken>> parts = new ArrayList<>(List.of(new ArrayList<>()));
        for (SqlToken token : clause) {
            if (token.is(separator) && (token.depth() == 0 || separator.equals("and"))) {
                parts.add(new ArrayList<>());
            } else if (!token.is("(") && !token.is(")")) {
                parts.get(parts.size() - 1).add(token);
            }
        }
        parts.removeIf(List::isEmpty);
        return parts;
    }

    private static Map<String, String> equalities(List<List<SqlToken>> parts, Statement statement) {
        Map<String, String> values = new TreeMap<>();
        for (List<SqlToken> part : parts) {
            boolean isNegative = part.size() == 4 && part.get(2).is("-");
            if ((part.size() != 3 && !isNegative)
                    || part.get(0).name().isEmpty()
                    || !part.get(1).is("=")) {
                continue;
            }
            SqlToken value = part.get(part.size() - 1);
            int index = value.parameter() - 1;
            String sign = isNegative ? "-" : "";
            if (value.isLiteral() || value.is("true") || value.is("false") || value.is("null")) {
                values.put(part.get(0).name(), sign + value.value());
            } else if (index >= 0 && index < statement.parameters.size()) {
                values.put(
                        part.get(0).name(),
                        sign + statement.parameters.get(index).text());
            }
        }
        return values;
    }
}
