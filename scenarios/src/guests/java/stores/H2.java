package stores;

import org.h2.Driver;

/** H2 with its default settings. */
public final class H2 extends Sql {
    public H2() throws Exception {
        super(new Driver(), "jdbc:h2:file:/data/store", "VARBINARY(4096)");
    }
}
