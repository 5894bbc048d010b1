package stores;

import java.io.File;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.activemq.artemis.core.io.nio.NIOSequentialFileFactory;
import org.apache.activemq.artemis.core.journal.PreparedTransactionInfo;
import org.apache.activemq.artemis.core.journal.RecordInfo;
import org.apache.activemq.artemis.core.journal.impl.JournalImpl;

/** The journal of the Artemis message broker, with synced records. */
public final class ArtemisJournal implements Keeper.Store {
    private final Map<Long, byte[]> texts = new HashMap<>();
    private final JournalImpl journal;

    public ArtemisJournal() throws Exception {
        File directory = new File("/data");
        directory.mkdirs();
        NIOSequentialFileFactory files = new NIOSequentialFileFactory(directory, 1);
        journal = new JournalImpl(100 * 1024, 2, 2, 0, 0, files, "texts", "journal", 1);
        journal.start();
        List<RecordInfo> records = new ArrayList<>();
        List<PreparedTransactionInfo> prepared = new ArrayList<>();
        journal.load(records, prepared, null);
        records.forEach(record -> texts.put(record.id, record.data));
    }

    @Override
    public void put(long number, byte[] text) throws Exception {
        journal.appendAddRecord(number, (byte) 1, text, true);
    }

    @Override
    public byte[] get(long number) {
        return texts.get(number);
    }
}
