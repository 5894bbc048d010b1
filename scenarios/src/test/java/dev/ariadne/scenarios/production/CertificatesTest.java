package dev.ariadne.scenarios.production;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.hash.Hashing;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

class CertificatesTest {
    /** The runs of saved plans depend on these bytes, so an upgrade of the library must not change them unnoticed. */
    @Test
    void files_are_the_same_in_every_jvm() {
        Certificates certificates = new Certificates("cluster");
        String files = certificates.authority() + certificates.issue("node-1", "host") + certificates.key();

        assertThat(Hashing.crc32().hashString(files, StandardCharsets.US_ASCII)).hasToString("d71d5db2");
    }
}
