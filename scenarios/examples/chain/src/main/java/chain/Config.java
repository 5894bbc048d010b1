package chain;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** The chain from head to tail. A member's {@code since} is the epoch in which it joined. */
public record Config(long epoch, List<Member> members) {
    public record Member(int id, long since) {}

    public static final Config NONE = new Config(0, List.of());

    int position(int id) {
        return members.stream().map(Member::id).toList().indexOf(id);
    }

    /** Returns the member at this position, or 0 if there is none. */
    public int at(int position) {
        return position >= 0 && position < members.size() ? members.get(position).id : 0;
    }

    public int head() {
        return at(0);
    }

    public int tail() {
        return at(members.size() - 1);
    }

    Config with(int id) {
        List<Member> next = new ArrayList<>(members);
        next.add(new Member(id, epoch + 1));
        return new Config(epoch + 1, next);
    }

    Config without(int id) {
        return new Config(epoch + 1, members.stream().filter(m -> m.id != id).toList());
    }

    String text() {
        return members.stream().map(m -> m.id + "/" + m.since).collect(Collectors.joining(","));
    }

    static Config of(long epoch, String text) {
        List<Member> members = new ArrayList<>();
        for (String member : text.split(",", -1)) {
            String[] parts = member.split("/", -1);
            members.add(new Member(Integer.parseInt(parts[0]), Long.parseLong(parts[1])));
        }
        return new Config(epoch, members);
    }
}
