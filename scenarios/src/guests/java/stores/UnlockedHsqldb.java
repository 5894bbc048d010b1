package stores;

/** HSQLDB with a sync after each change, and without a lock file. */
public final class UnlockedHsqldb extends Hsqldb {
    public UnlockedHsqldb() throws Exception {
        super(";hsqldb.lock_file=false");
    }
}
