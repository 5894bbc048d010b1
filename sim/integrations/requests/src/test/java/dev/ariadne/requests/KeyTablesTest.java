package dev.ariadne.requests;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.springframework.jdbc.support.incrementer.AbstractDataFieldMaxValueIncrementer;

class KeyTablesTest {
    @Test
    void statement_of_the_service_is_traced_although_it_mentions_the_table_of_a_generator() {
        AbstractDataFieldMaxValueIncrementer generator = new AbstractDataFieldMaxValueIncrementer() {
            @Override
            protected long getNextKey() {
                return KeyTables.areUsedBy("update serial_no set n = n + 1") ? 1 : 0;
            }
        };

        assertThat(generator.nextLongValue()).isOne();
        assertThat(KeyTables.areUsedBy("update lesson set serial_no = 2")).isFalse();
    }
}
