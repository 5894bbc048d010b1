package dev.ariadne.raft.codec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ariadne.raft.log.Bytes;
import dev.ariadne.raft.membership.AddressBook;
import dev.ariadne.raft.membership.Contact;
import dev.ariadne.raft.membership.NodeId;
import java.nio.ByteBuffer;
import org.junit.jupiter.api.Test;

class AddressCodecTest {
    @Test
    void context_can_be_decoded_repeatedly() {
        AddressBook addresses = AddressBook.of(NodeId.of(4), new Contact("east:1", 0));
        ByteBuffer context = AddressCodec.encode(addresses);

        assertThat(AddressCodec.decode(context)).isEqualTo(addresses);
        assertThat(AddressCodec.decode(context)).isEqualTo(addresses);
        assertThat(AddressCodec.decode(ByteBuffer.allocate(0))).isEqualTo(AddressBook.EMPTY);
    }

    @Test
    void context_of_another_kind_is_rejected() {
        assertThatThrownBy(() -> AddressCodec.decode(Bytes.utf8("east:1").buffer()))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageStartingWith("the context does not contain addresses");
    }
}
