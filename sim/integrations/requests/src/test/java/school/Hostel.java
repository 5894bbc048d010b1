package school;

import jakarta.persistence.Entity;
import jakarta.persistence.EntityManager;
import jakarta.persistence.EntityManagerFactory;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.GenerationType;
import jakarta.persistence.Id;
import jakarta.persistence.LockModeType;
import jakarta.persistence.PersistenceContext;
import jakarta.persistence.TableGenerator;
import java.util.Map;
import javax.sql.DataSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.orm.jpa.JpaTransactionManager;
import org.springframework.orm.jpa.LocalContainerEntityManagerFactoryBean;
import org.springframework.orm.jpa.persistenceunit.PersistenceManagedTypes;
import org.springframework.orm.jpa.vendor.HibernateJpaVendorAdapter;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.annotation.EnableTransactionManagement;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.servlet.config.annotation.EnableWebMvc;

/** A service with JPA. The property {@code school.locks} fixes its race. */
@Configuration(proxyBeanMethods = false)
@EnableWebMvc
@EnableTransactionManagement
@Import(Hostel.Rooms.class)
class Hostel {
    @Entity(name = "Room")
    static class Room {
        @Id
        @GeneratedValue(strategy = GenerationType.TABLE, generator = "rooms")
        @TableGenerator(name = "rooms", table = "ranges", allocationSize = 4)
        long id;

        int rent;
    }

    interface Tariff {
        int surcharge();
    }

    @Bean
    DataSource dataSource() {
        return new DriverManagerDataSource("jdbc:h2:mem:hostel;DB_CLOSE_DELAY=-1");
    }

    @Bean
    LocalContainerEntityManagerFactoryBean entities(DataSource source) {
        LocalContainerEntityManagerFactoryBean factory = new LocalContainerEntityManagerFactoryBean();
        factory.setDataSource(source);
        factory.setJpaVendorAdapter(new HibernateJpaVendorAdapter());
        factory.setManagedTypes(PersistenceManagedTypes.of(Room.class.getName()));
        factory.setJpaPropertyMap(Map.of("hibernate.hbm2ddl.auto", "create"));
        return factory;
    }

    @Bean
    PlatformTransactionManager transactions(EntityManagerFactory entities) {
        return new JpaTransactionManager(entities);
    }

    @RestController
    static class Rooms {
        @PersistenceContext
        EntityManager entities;

        @Autowired
        Tariff tariff;

        @Transactional
        @PostMapping("/rooms")
        public void add() {
            entities.persist(new Room());
        }

        /** Without the lock, one of two surcharges is lost. */
        @Transactional
        @PostMapping("/rooms/{id}/surcharge")
        public void raiseRent(@PathVariable("id") long id) {
            LockModeType lock = Boolean.getBoolean("school.locks") ? LockModeType.PESSIMISTIC_WRITE : LockModeType.NONE;
            entities.find(Room.class, id, lock).rent += tariff.surcharge();
        }
    }
}
