package org.apache.lucene;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.junit.SimTest;
import dev.ariadne.sim.nemesis.Faults;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.lucene.document.Field;
import org.apache.lucene.document.NumericDocValuesField;
import org.apache.lucene.document.StringField;
import org.apache.lucene.index.DirectoryReader;
import org.apache.lucene.index.IndexWriter;
import org.apache.lucene.index.IndexWriterConfig;
import org.apache.lucene.index.Term;
import org.apache.lucene.search.IndexSearcher;
import org.apache.lucene.search.TermQuery;
import org.apache.lucene.store.NIOFSDirectory;
import org.apache.lucene.store.NoLockFactory;

class IndexTest {
    @SimTest
    void committed_documents_are_durable(Sim sim) {
        Set<Term> saved = ConcurrentHashMap.newKeySet();
        sim.embeddedWorkload("app", () -> {
                    var writer = new IndexWriter(
                            new NIOFSDirectory(Path.of("index"), NoLockFactory.INSTANCE),
                            new IndexWriterConfig().setMaxBufferedDocs(2));
                    try (DirectoryReader reader = DirectoryReader.open(writer)) {
                        assertThat(saved)
                                .allSatisfy(term -> assertThat(new IndexSearcher(reader).count(new TermQuery(term)))
                                        .isOne());
                    }
                    return id -> {
                        var document = List.of(
                                new StringField("id", id, Field.Store.YES), new NumericDocValuesField("version", 1));
                        writer.addDocument(document);
                        switch (new Random().nextInt(6)) {
                            case 0 -> writer.forceMerge(1, false);
                            case 1 -> DirectoryReader.open(writer).close();
                            case 2 -> writer.updateNumericDocValue(new Term("id", id), "version", 2);
                            default -> writer.updateDocument(new Term("id", id), document);
                        }
                        writer.commit();
                        saved.add(new Term("id", id));
                    };
                })
                .threads(2)
                .every(ofSeconds(8));
        sim.run(Faults.usual());
    }
}
