package shop;

import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.junit.SimTest;
import dev.ariadne.sim.machine.Machine;
import dev.ariadne.sim.nemesis.Faults;
import dev.ariadne.sim.workload.HttpScript;

class ShopTest {
    @SimTest(seeds = 20)
    void each_order_is_stored_once(Sim sim) {
        Machine shop = sim.server("shop", ShopServer.class).readyOnPort(8080);
        HttpScript script = HttpScript.to("http://shop:8080")
                .post("/orders", "{\"item\": \"book for {id}\"}")
                .expectStatus(201)
                .afterPowerLoss(shop) // the final check begins here
                .get("/orders")
                .expectCount("book for {id}", 1);
        sim.workload("user", script).retrying();
        sim.run(Faults.usual());
    }
}
