package engines

import spock.lang.Specification

class SpockTest extends Specification {
    def "greets"() {
        expect:
        Greeting.afterTenMinutes() == "hello hello"
    }
}
