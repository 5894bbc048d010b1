package engines;

import net.jqwik.api.ForAll;
import net.jqwik.api.Property;

class JqwikTest {
    @Property(tries = 2)
    boolean greets(@ForAll int any) throws Exception {
        return Greeting.afterTenMinutes().equals("hello hello");
    }
}
