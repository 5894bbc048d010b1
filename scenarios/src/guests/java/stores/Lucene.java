package stores;

import java.nio.file.Path;
import org.apache.lucene.document.Document;
import org.apache.lucene.document.Field;
import org.apache.lucene.document.StoredField;
import org.apache.lucene.document.StringField;
import org.apache.lucene.index.DirectoryReader;
import org.apache.lucene.index.IndexWriter;
import org.apache.lucene.index.IndexWriterConfig;
import org.apache.lucene.index.Term;
import org.apache.lucene.search.IndexSearcher;
import org.apache.lucene.search.TermQuery;
import org.apache.lucene.search.TopDocs;
import org.apache.lucene.store.NIOFSDirectory;
import org.apache.lucene.util.BytesRef;

/** A Lucene index, with a commit after each document. */
public final class Lucene implements Keeper.Store {
    private final IndexWriter writer;
    private final IndexSearcher found;

    public Lucene() throws Exception {
        writer = new IndexWriter(new NIOFSDirectory(Path.of("/data")), new IndexWriterConfig(null));
        found = new IndexSearcher(DirectoryReader.open(writer));
    }

    @Override
    public void put(long number, byte[] text) throws Exception {
        Document document = new Document();
        document.add(new StringField("number", "" + number, Field.Store.NO));
        document.add(new StoredField("text", text));
        writer.updateDocument(new Term("number", "" + number), document);
        writer.commit();
    }

    @Override
    public byte[] get(long number) throws Exception {
        TopDocs hits = found.search(new TermQuery(new Term("number", "" + number)), 1);
        if (hits.scoreDocs.length == 0) {
            return null;
        }
        BytesRef text = found.storedFields().document(hits.scoreDocs[0].doc).getBinaryValue("text");
        return BytesRef.deepCopyOf(text).bytes;
    }
}
