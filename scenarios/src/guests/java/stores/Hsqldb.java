package stores;

import org.hsqldb.jdbc.JDBCDriver;

/** HSQLDB that syncs each change. */
public class Hsqldb extends Sql {
    public Hsqldb() throws Exception {
        this("");
    }

    protected Hsqldb(String settings) throws Exception {
        super(new JDBCDriver(), "jdbc:hsqldb:file:/data/store;hsqldb.write_delay=false" + settings, "VARBINARY(4096)");
    }
}
