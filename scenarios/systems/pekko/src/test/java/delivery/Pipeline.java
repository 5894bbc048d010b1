package delivery;

import java.time.Duration;
import java.util.Optional;
import java.util.Random;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.delivery.ConsumerController;
import org.apache.pekko.actor.typed.delivery.ProducerController;
import org.apache.pekko.actor.typed.delivery.ProducerController.MessageWithConfirmation;
import org.apache.pekko.actor.typed.delivery.ProducerController.RequestNext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.delivery.EventSourcedProducerQueue;

/** Sends messages from a producer through a durable queue to a consumer. The program exits if either controller fails. */
public final class Pipeline {
    private static final Random RANDOM = new Random();

    private Pipeline() {}

    public static void main(String[] arguments) {
        ActorSystem.create(guardian(), "pipeline");
    }

    private static Behavior<Void> guardian() {
        return Behaviors.setup(context -> {
            ActorRef<ProducerController.Command<String>> producerController = context.spawn(
                    ProducerController.create(
                            String.class,
                            "producer",
                            Optional.of(EventSourcedProducerQueue.create(PersistenceId.ofUniqueId("queue")))),
                    "producer-controller");
            ActorRef<ConsumerController.Command<String>> consumerController =
                    context.spawn(ConsumerController.create(), "consumer-controller");
            context.watch(producerController);
            context.watch(consumerController);
            producerController.tell(new ProducerController.Start<>(context.spawn(producer(), "producer")));
            consumerController.tell(new ConsumerController.Start<>(context.spawn(consumer(), "consumer")));
            consumerController.tell(new ConsumerController.RegisterToProducerController<>(producerController));
            return Behaviors.empty();
        });
    }

    private static Behavior<RequestNext<String>> producer() {
        return Behaviors.receive((context, next) -> {
            String message = Long.toHexString(RANDOM.nextLong()) + "x".repeat(RANDOM.nextInt(40));
            ActorRef<Object> replyTo = context.spawnAnonymous(Behaviors.receiveMessage(sequenceNumber -> {
                System.out.println("stored " + message);
                return Behaviors.stopped();
            }));
            context.scheduleOnce(pause(), next.askNextTo(), new MessageWithConfirmation<>(message, replyTo));
            return Behaviors.same();
        });
    }

    private static Behavior<ConsumerController.Delivery<String>> consumer() {
        return Behaviors.receive((context, delivery) -> {
            System.out.println("delivered " + delivery.message());
            context.scheduleOnce(pause(), delivery.confirmTo(), ConsumerController.confirmed());
            return Behaviors.same();
        });
    }

    private static Duration pause() {
        return Duration.ofMillis(RANDOM.nextInt(RANDOM.nextBoolean() ? 20 : 1_000));
    }
}
