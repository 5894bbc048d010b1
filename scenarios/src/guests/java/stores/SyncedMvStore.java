package stores;

/** MVStore with a sync after each commit. */
public final class SyncedMvStore extends MvStore {
    @Override
    public void put(long number, byte[] text) {
        super.put(number, text);
        store.sync();
    }
}
