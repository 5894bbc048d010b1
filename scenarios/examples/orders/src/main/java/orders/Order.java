package orders;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Table;

@Entity
@Table(name = "orders")
final class Order {
    @Id
    String id;

    String product;
    int price;
    boolean paid;

    Order() {}

    Order(String id, Product product) {
        this.id = id;
        this.product = product.id;
        this.price = product.price;
    }
}
