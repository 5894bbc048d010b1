package tools.jackson.databind;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.junit.SimTest;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import tools.jackson.core.JsonGenerator;
import tools.jackson.databind.annotation.JsonSerialize;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.module.SimpleModule;
import tools.jackson.databind.util.StdConverter;

/** A mapper is thread-safe from its first use, so concurrent calls must produce the same JSON as sequential calls. */
class CustomSerializerTest {
    public record Money(int cents) {}

    @JsonSerialize(using = CodeSerializer.class)
    public record Code(String text) {}

    public static class Item {
        public Money price = new Money(5);
        public Code code = new Code("book");

        @JsonSerialize(using = Brackets.class)
        public String name = "name";

        @JsonSerialize(nullsUsing = Brackets.class)
        public String note;

        @JsonSerialize(converter = ToMoney.class)
        public Integer tax = 2;

        public String absent;
    }

    public static class Order {
        public Order previous;
        public List<Item> items = List.of(new Item());

        @JsonUnwrapped(prefix = "gift.")
        public Item gift = new Item();

        @JsonSerialize(contentUsing = Brackets.class)
        public Map<String, Integer> tags = Map.of("size", 1);

        public Object extra;

        Order(Order previous, Object extra) {
            this.previous = previous;
            this.extra = extra;
        }
    }

    @SimTest(strict = true)
    void concurrent_first_use_applies_custom_serializers(Sim sim) {
        serialize(
                sim,
                List.of(
                        new Item(),
                        new Order(new Order(null, new Code("old")), new Money(7)),
                        new Order(null, new Money(-1))));
    }

    @SimTest(strict = true, interleaveFields = true)
    void serializers_have_no_data_races(Sim sim) {
        serialize(sim, List.of(new Item(), new Order(null, new Item())));
    }

    private static void serialize(Sim sim, List<Object> values) {
        sim.workload("app", () -> {
                    List<String> expected = values.stream()
                            .map(value -> write(newMapper(), value, false))
                            .toList();
                    assertThat(expected.get(0))
                            .as("output of the custom serializers")
                            .contains("5 ct", "2 ct", "[name]", "[null]");
                    return id -> {
                        JsonMapper mapper = newMapper();
                        Random random = new Random(id.hashCode());
                        Callable<?> call = () -> {
                            int index = random.nextInt(values.size());
                            return assertThat(write(mapper, values.get(index), random.nextInt(3) == 0))
                                    .as("JSON from the shared mapper")
                                    .isEqualTo(expected.get(index));
                        };
                        concurrently(call, call, call);
                        call.call();
                    };
                })
                .threads(1);
        sim.run();
    }

    private static JsonMapper newMapper() {
        return JsonMapper.builder()
                .addModule(new SimpleModule().addSerializer(Money.class, new MoneySerializer()))
                .build();
    }

    private static String write(JsonMapper mapper, Object value, boolean typed) {
        try {
            return typed
                    ? mapper.writerFor(value.getClass()).writeValueAsString(value)
                    : mapper.writeValueAsString(value);
        } catch (DatabindException e) {
            if (!"negative amount".equals(e.getOriginalMessage())) throw e;
            return "rejected";
        }
    }

    public static class MoneySerializer extends ValueSerializer<Money> {
        @Override
        public void serialize(Money money, JsonGenerator out, SerializationContext context) {
            if (money.cents() < 0) context.reportMappingProblem("negative amount");
            out.writeString(money.cents() + " ct");
        }
    }

    public static class CodeSerializer extends ValueSerializer<Code> {
        @Override
        public void serialize(Code code, JsonGenerator out, SerializationContext context) {
            context.writeValue(out, code.text());
        }
    }

    public static class Brackets extends ValueSerializer<Object> {
        @Override
        public void serialize(Object value, JsonGenerator out, SerializationContext context) {
            out.writeString("[" + value + "]");
        }
    }

    public static class ToMoney extends StdConverter<Integer, Money> {
        @Override
        public Money convert(Integer cents) {
            return new Money(cents);
        }
    }

    private static void concurrently(Callable<?>... calls) throws Exception {
        List<FutureTask<?>> tasks = new ArrayList<>();
        for (Callable<?> call : calls) tasks.add(new FutureTask<>(call));
        List<Thread> threads = tasks.stream().map(Thread::new).toList();
        threads.forEach(Thread::start);
        for (Thread thread : threads) thread.join();
        for (FutureTask<?> task : tasks) {
            try {
                task.get();
            } catch (ExecutionException e) {
                if (e.getCause() instanceof Error error) throw error;
                throw e;
            }
        }
    }
}
