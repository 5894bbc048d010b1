package stores;

import org.mapdb.DB;
import org.mapdb.DBMaker;
import org.mapdb.HTreeMap;
import org.mapdb.Serializer;

/** MapDB with its transaction log, and a commit after each change. */
public final class MapDb implements Keeper.Store {
    private final DB db = DBMaker.fileDB("/data/store").transactionEnable().make();
    private final HTreeMap<Long, byte[]> texts =
            db.hashMap("texts", Serializer.LONG, Serializer.BYTE_ARRAY).createOrOpen();

    @Override
    public void put(long number, byte[] text) {
        texts.put(number, text);
        db.commit();
    }

    @Override
    public byte[] get(long number) {
        return texts.get(number);
    }
}
