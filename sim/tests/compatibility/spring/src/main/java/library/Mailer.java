package library;

import org.springframework.stereotype.Component;

@Component
public class Mailer {
    public void confirm(String reader) {}
}
