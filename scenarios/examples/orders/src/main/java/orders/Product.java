package orders;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;

@Entity
final class Product {
    @Id
    String id;

    int price;
    int stock;
}
