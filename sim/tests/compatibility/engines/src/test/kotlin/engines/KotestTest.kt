package engines

import io.kotest.core.spec.style.FunSpec

class KotestTest : FunSpec({
    timeout = 700_000

    test("greets") {
        check(Greeting.afterTenMinutes() == "hello hello")
    }
})
