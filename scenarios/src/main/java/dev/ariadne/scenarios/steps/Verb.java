package dev.ariadne.scenarios.steps;

import com.google.common.base.Joiner;
import com.google.common.collect.ImmutableList;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** The kinds of moves. Each constant has its syntax in a plan, in which upper-case words are arguments. */
enum Verb {
    // Clocks.
    TICK_ALL("tick all"),
    TICK("tick NODE by COUNT"),
    /** Ticks a node until it campaigns or, if it is the leader, until it steps down. */
    TIME_OUT("time out NODE"),
    DRIFT("drift NODE by PERCENT%"),

    // Inputs of running nodes.
    /** The {@link Service} interprets the text. */
    REQUEST("at NODE TEXT"),
    FORGET_LEADER("forget leader at NODES"),
    SNAPSHOT("take snapshot at NODE"),
    RESIGN("resign NODE"),
    /** Notifies both sides that their connections were closed. */
    DISCONNECT("disconnect NODES from NODES"),

    // Lasting faults, which hold until END or CHECK.
    DROP("drop NODES ARROW NODES"),
    DELAY("delay NODES ARROW NODES"),
    DELAY_KIND("delay KIND to NODE"),
    STALL_DISK("stall disk of NODE"),
    DELAY_RESULTS("delay disk results of NODE"),
    FILL_DISK("fill disk of NODE"),
    /** Keeps the node from restarting after a crash. */
    KEEP_DOWN("prevent restart of NODE"),
    END("end TEXT"),

    // Faults of messages.
    /** Loses a share of the messages in flight to or from the nodes. */
    LOSE("lose PERCENT% of messages at NODES"),
    /** Delivers a message that was sent earlier, whether it was lost, is in flight or has arrived. The latest has the age 1. */
    RESEND("resend KIND to NODE with age COUNT"),
    CORRUPT_MESSAGES("corrupt messages to NODE"),

    // Faults of processes and disks.
    CRASH("crash NODES by CRASH"),
    /** Crashes the node just before a disk call. Its next call has the number 1. */
    CRASH_IN_CALL("crash NODE by CRASH in disk call COUNT"),
    /** Like the previous move, but counts only the calls on metadata, such as the creation or renaming of a file. */
    CRASH_IN_METADATA_CALL("crash NODE by CRASH in metadata call COUNT"),
    FAIL_CALL("fail next CALL of NODE"),
    SHORTEN_CALL("shorten next TRANSFER of NODE"),
    /** Changes one byte of durable data. Like the next two moves, it has no effect if the cluster cannot spare the node. */
    ROT("corrupt disk of NODE"),
    MISPLACE("misplace sector of NODE"),
    REPLACE("replace disk of NODE"),

    /** Ends all faults, and requires progress from the first nodes that form a quorum while the other nodes have a fault. */
    CHECK("check liveness of NODES with others OUTAGE");

    /** The names of the classes in {@code Message}. */
    private static final String KINDS =
            "(?:RequestVote|AppendEntries|Heartbeat|ReadIndex|SnapshotChunk)(?:Response)?|TimeoutNow|TransferLeadership|Propose";

    private static final Pattern ARGUMENT = Pattern.compile("[A-Z]+");

    final String syntax;
    private final Pattern pattern;

    /** The names of the arguments, in order. */
    final ImmutableList<String> parameters;

    Verb(String syntax) {
        this.syntax = syntax;
        Pattern argument = Pattern.compile("[A-Z]+"); // an enum's constructor cannot read its static fields
        parameters =
                argument.matcher(syntax).results().map(match -> match.group()).collect(ImmutableList.toImmutableList());
        pattern = Pattern.compile(argument.matcher(syntax).replaceAll(match -> "(" + valuesOf(match.group()) + ")"));
    }

    private static String valuesOf(String parameter) {
        return switch (parameter) {
            case "NODE" -> "[1-9][0-9]?";
            case "NODES" -> "[1-9][0-9]?(?:,[1-9][0-9]?)*";
            case "COUNT" -> "[1-9][0-9]{0,3}";
            case "PERCENT" -> "-?[0-9]{1,2}|100";
            case "ARROW" -> "->|<->";
            case "KIND" -> KINDS;
            case "CRASH" -> "kill|power-loss";
            case "CALL" -> "read|write|sync";
            case "TRANSFER" -> "read|write";
            case "OUTAGE" -> "cut-off|stalled";
            case "TEXT" -> ".+";
            default -> throw new AssertionError(parameter);
        };
    }

    /** Returns a move of this kind. A list of nodes is one argument. */
    Move of(Object... arguments) {
        List<String> words = new ArrayList<>();
        for (Object argument : arguments) {
            words.add(argument instanceof List<?> nodes ? Joiner.on(',').join(nodes) : argument.toString());
        }
        return new Move(this, words);
    }

    /** Returns null if the line is not a move of this kind. */
    @Nullable
    Move parse(String line) {
        Matcher matcher = pattern.matcher(line);
        return matcher.matches()
                ? new Move(
                        this,
                        IntStream.rangeClosed(1, matcher.groupCount())
                                .mapToObj(matcher::group)
                                .toList())
                : null;
    }

    String format(List<String> arguments) {
        Iterator<String> each = arguments.iterator();
        return ARGUMENT.matcher(syntax).replaceAll(match -> Matcher.quoteReplacement(each.next()));
    }

    boolean isLasting() {
        return compareTo(DROP) >= 0 && compareTo(END) < 0;
    }

    boolean isFault() {
        return compareTo(DISCONNECT) >= 0 && this != END && this != CHECK;
    }
}
