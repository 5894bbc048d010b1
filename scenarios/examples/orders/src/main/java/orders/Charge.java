package orders;

import jakarta.persistence.Entity;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.GenerationType;
import jakarta.persistence.Id;

/** An entry in the ledger from which customers are billed. */
@Entity
final class Charge {
    @Id
    @GeneratedValue(strategy = GenerationType.IDENTITY)
    Long id;

    String orderId;
    int amount;

    Charge() {}

    Charge(Order order) {
        orderId = order.id;
        amount = order.price;
    }
}
