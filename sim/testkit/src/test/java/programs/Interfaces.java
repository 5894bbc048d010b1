package programs;

import java.util.ArrayList;
import java.util.List;

/** Has state in fields of interfaces, which the JVM itself would initialise once and keep. */
public final class Interfaces {
    private Interfaces() {}

    /** Its fields are initialized on first access. */
    interface Kept {
        List<String> LINES = begin("lines");
        int NUMBER = LINES.size() + 41;
        String CONSTANT = "constant";
    }

    private static final class Keeper implements Kept {}

    private static List<String> begin(String what) {
        System.out.println("begins " + what);
        return new ArrayList<>(List.of(what));
    }

    public static void main(String[] arguments) throws ReflectiveOperationException {
        System.out.println("before " + Kept.CONSTANT);
        Keeper.LINES.add("kept");
        System.out.println(Kept.LINES + " " + Kept.NUMBER);
        System.out.println(Kept.class.getField("LINES").get(null) + " "
                + Kept.class.getField("NUMBER").getInt(null));
    }
}
