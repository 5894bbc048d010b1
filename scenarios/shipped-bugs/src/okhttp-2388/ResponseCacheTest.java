package okhttp3;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.junit.SimTest;
import dev.ariadne.sim.nemesis.Faults;
import java.io.File;
import java.util.List;
import java.util.Random;
import support.CacheableServer;

class ResponseCacheTest {
    @SimTest
    void cached_responses_match(Sim sim) {
        sim.server("server", CacheableServer.class);
        sim.embeddedWorkload("app", () -> {
                    Cache cache = new Cache(new File("cache"), 3000);
                    OkHttpClient http = new OkHttpClient.Builder()
                            .cache(cache)
                            .connectionSpecs(List.of(ConnectionSpec.CLEARTEXT))
                            .build();
                    Random random = new Random();
                    return id -> {
                        String page = "page" + random.nextInt(6);
                        Request.Builder request = new Request.Builder().url("http://server:8080/" + page);
                        switch (random.nextInt(20)) {
                            case 0 -> cache.evictAll();
                            case 1 -> cache.flush();
                            case 2 ->
                                cache.urls()
                                        .forEachRemaining(url -> assertThat(url).isNotNull());
                            case 3 -> request.cacheControl(CacheControl.FORCE_NETWORK);
                            case 4 -> request.post(RequestBody.create(null, id));
                        }
                        assertThat(http.newCall(request.build())
                                        .execute()
                                        .body()
                                        .string())
                                .isEqualTo(page.repeat(100));
                    };
                })
                .threads(3)
                .every(ofSeconds(2));
        sim.run(Faults.usual());
    }
}
