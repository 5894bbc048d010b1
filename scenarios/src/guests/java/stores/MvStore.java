package stores;

import org.h2.mvstore.MVMap;
import org.h2.mvstore.MVStore;

/** H2's MVStore, with a commit after each change. */
public class MvStore implements Keeper.Store {
    protected final MVStore store = MVStore.open("/data/store");
    private final MVMap<Long, byte[]> texts = store.openMap("texts");

    @Override
    public void put(long number, byte[] text) {
        texts.put(number, text);
        store.commit();
    }

    @Override
    public byte[] get(long number) {
        return texts.get(number);
    }
}
