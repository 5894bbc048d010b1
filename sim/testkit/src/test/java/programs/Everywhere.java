package programs;

import java.net.HttpURLConnection;
import java.security.Security;
import java.util.Locale;
import java.util.TimeZone;

/** Prints the JVM's global settings, and changes them. */
public final class Everywhere {
    private Everywhere() {}

    public static void main(String[] arguments) {
        System.out.println("handler " + (Thread.getDefaultUncaughtExceptionHandler() != null));
        System.out.println("locale " + Locale.getDefault() + ", zone "
                + TimeZone.getDefault().getID());
        System.out.println("property " + System.getProperty("everywhere"));
        System.out.println("security " + Security.getProperty("everywhere"));
        System.out.println("redirects " + HttpURLConnection.getFollowRedirects());
        Thread.setDefaultUncaughtExceptionHandler((thread, thrown) -> System.out.println("handled"));
        Locale.setDefault(Locale.JAPAN);
        TimeZone.setDefault(TimeZone.getTimeZone("Asia/Tokyo"));
        System.setProperty("everywhere", "set");
        Security.setProperty("everywhere", "set");
        HttpURLConnection.setFollowRedirects(false);
    }
}
