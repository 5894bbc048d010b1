package programs;

import static programs.Cases.tell;

import com.sun.net.httpserver.HttpServer;
import java.beans.Introspector;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.ObjectInputFilter;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.io.PrintWriter;
import java.io.StringReader;
import java.io.StringWriter;
import java.io.Writer;
import java.net.HttpURLConnection;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.URLConnection;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.rmi.registry.LocateRegistry;
import java.rmi.server.UID;
import java.security.KeyPairGenerator;
import java.security.Provider;
import java.security.SecureRandom;
import java.security.Security;
import java.sql.DriverManager;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.time.format.FormatStyle;
import java.time.zone.ZoneRules;
import java.time.zone.ZoneRulesProvider;
import java.util.Arrays;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.ListResourceBundle;
import java.util.Locale;
import java.util.NavigableMap;
import java.util.ResourceBundle;
import java.util.Set;
import java.util.Timer;
import java.util.TimerTask;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.logging.Level;
import java.util.logging.LogManager;
import java.util.logging.Logger;
import java.util.prefs.Preferences;
import java.util.random.RandomGenerator;
import javax.crypto.Cipher;
import javax.crypto.KeyGenerator;
import javax.management.MBeanServerFactory;
import javax.management.remote.JMXConnector;
import javax.management.remote.JMXConnectorFactory;
import javax.management.remote.JMXConnectorServer;
import javax.management.remote.JMXConnectorServerFactory;
import javax.management.remote.JMXServiceURL;
import javax.naming.InitialContext;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.xml.transform.TransformerFactory;
import javax.xml.transform.stream.StreamResult;
import javax.xml.transform.stream.StreamSource;

/** Prints the JDK's static state and then changes it, so that a process which inherits any of the state prints something else. */
public final class StaticStateCases {
    private static int bundles;

    private StaticStateCases() {}

    /** Counts how often it is loaded. */
    public static final class Messages extends ListResourceBundle {
        public Messages() {
            bundles++;
        }

        @Override
        protected Object[][] getContents() {
            return new Object[0][];
        }
    }

    private static final class ExtraZone extends ZoneRulesProvider {
        @Override
        protected Set<String> provideZoneIds() {
            return Set.of("Extra/Zone");
        }

        @Override
        protected ZoneRules provideRules(String zone, boolean forCaching) {
            return ZoneOffset.UTC.getRules();
        }

        @Override
        protected NavigableMap<String, ZoneRules> provideVersions(String zone) {
            return new TreeMap<>();
        }
    }

    /** @param arguments {@code settings}, {@code random}, {@code preferences} or {@code services} */
    public static void main(String[] arguments) throws Exception {
        switch (arguments[0]) {
            case "settings" -> settings();
            case "random" -> random();
            case "preferences" -> preferences();
            default -> services();
        }
        System.out.println("done");
        System.exit(0);
    }

    private static void preferences() throws Exception {
        Preferences preferences = Preferences.userRoot();
        tell("earlier", () -> preferences.get("key", "none"));
        preferences.put("key", "set");
        preferences.flush();
    }

    private static void settings() throws Exception {
        tell("locale", Locale::getDefault);
        Locale.setDefault(Locale.JAPAN);
        tell("login timeout", DriverManager::getLoginTimeout);
        DriverManager.setLoginTimeout(7);
        tell("log writer", DriverManager::getLogWriter);
        DriverManager.setLogWriter(new PrintWriter(Writer.nullWriter()));
        tell("provider added", () -> Security.addProvider(new Provider("extra", "1", "") {}) > 0);
        tell("provider entry", () -> Security.getProvider("SunSASL").put("extra", "set"));
        tell("security property", () -> Security.getProperty("extra"));
        Security.setProperty("extra", "set");
        tell(
                "session cache",
                () -> SSLContext.getDefault().getClientSessionContext().getSessionCacheSize());
        SSLContext.getDefault().getClientSessionContext().setSessionCacheSize(3);
        tell("caches", () -> URLConnection.getDefaultUseCaches("jar"));
        URLConnection.setDefaultUseCaches("jar", false);
        tell("redirects", HttpURLConnection::getFollowRedirects);
        HttpURLConnection.setFollowRedirects(false);
        System.setProperty("jdk.serialFilter", "maxdepth=1"); // too late to have an effect
        tell("filter", ObjectInputFilter.Config::getSerialFilter);
        if (ObjectInputFilter.Config.getSerialFilter() == null) {
            ObjectInputFilter.Config.setSerialFilter(ObjectInputFilter.Config.createFilter("maxdepth=9"));
        }
        tell("zone known", () -> ZoneId.getAvailableZoneIds().contains("Extra/Zone"));
        ZoneRulesProvider.registerProvider(new ExtraZone());
        tell("bean path", () -> Arrays.toString(Introspector.getBeanInfoSearchPath()));
        Introspector.setBeanInfoSearchPath(new String[] {"extra"});
        tell("levels", () -> Level.parse("WARNING") + " " + Level.parse("850"));
        tell("new level", () -> new Level("NOTICE", 850) {});
        tell("global level", () -> Logger.getGlobal().getLevel());
        Logger.getGlobal().setLevel(Level.OFF);
        ResourceBundle.getBundle(Messages.class.getName(), Locale.ROOT);
        tell("bundles", () -> bundles);
        CompletableFuture<String> name = new CompletableFuture<>();
        TimerTask task = new TimerTask() {
            @Override
            public void run() {
                name.complete(Thread.currentThread().getName());
            }
        };
        new Timer().schedule(task, 0);
        tell("timer", name::get);
        SecureRandom seeded = SecureRandom.getInstance("SHA1PRNG");
        seeded.setSeed(1);
        tell("seeded", seeded::nextLong);
    }

    private static void random() {
        tell("uid", UID::new);
        tell("uuid", UUID::randomUUID);
        tell("seed", () -> HexFormat.of().formatHex(new SecureRandom().generateSeed(8)));
        for (String algorithm : List.of("DRBG", "SHA1PRNG", "NativePRNGBlocking")) {
            tell(algorithm, () -> SecureRandom.getInstance(algorithm).nextLong());
        }
        tell("generator", () -> RandomGenerator.getDefault().nextLong());
        tell("strict", StrictMath::random);
        tell(
                "key",
                () -> Arrays.hashCode(KeyPairGenerator.getInstance("EC")
                        .generateKeyPair()
                        .getPublic()
                        .getEncoded()));
        tell("cipher", () -> {
            Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding");
            cipher.init(Cipher.ENCRYPT_MODE, KeyGenerator.getInstance("AES").generateKey());
            return HexFormat.of().formatHex(cipher.doFinal(new byte[4]));
        });
    }

    @SuppressWarnings("BanJNDI") // connects to its own JMX server on a simulated machine
    private static void services() throws Exception {
        HttpServer server = HttpServer.create(new InetSocketAddress(8080), 0);
        server.createContext("/", exchange -> {
            exchange.sendResponseHeaders(200, 2);
            exchange.getResponseBody().write("hi".getBytes(StandardCharsets.UTF_8));
            exchange.close();
        });
        server.start();
        URI uri = URI.create("http://localhost:8080/");
        tell("connection", () -> uri.toURL().openStream().readAllBytes().length);
        tell(
                "client",
                () -> HttpClient.newHttpClient()
                        .send(HttpRequest.newBuilder(uri).build(), HttpResponse.BodyHandlers.ofString())
                        .body());
        tell("registry", () -> {
            LocateRegistry.createRegistry(1099);
            return LocateRegistry.getRegistry("localhost", 1099).list().length;
        });
        tell("serialized", () -> {
            ByteArrayOutputStream bytes = new ByteArrayOutputStream();
            try (ObjectOutputStream out = new ObjectOutputStream(bytes)) {
                out.writeObject(List.of(1, "two"));
            }
            return new ObjectInputStream(new ByteArrayInputStream(bytes.toByteArray())).readObject();
        });
        tell(
                "time",
                () -> ZonedDateTime.now(ZoneId.of("Europe/Paris"))
                        .format(DateTimeFormatter.ofLocalizedDateTime(FormatStyle.FULL)));
        tell("client hello", () -> {
            SSLEngine engine = SSLContext.getDefault().createSSLEngine("server", 443);
            engine.setUseClientMode(true);
            ByteBuffer hello = ByteBuffer.allocate(engine.getSession().getPacketBufferSize());
            engine.wrap(ByteBuffer.allocate(0), hello);
            return hello.flip().hashCode();
        });
        tell("xml", () -> {
            StringWriter out = new StringWriter();
            TransformerFactory.newInstance()
                    .newTransformer()
                    .transform(new StreamSource(new StringReader("<a>b</a>")), new StreamResult(out));
            return out;
        });
        tell("naming", () -> new InitialContext().composeName("name", ""));
        tell("beans", () -> Introspector.getBeanInfo(Timer.class).getMethodDescriptors().length);
        tell("connector", () -> {
            JMXConnectorServer connector = JMXConnectorServerFactory.newJMXConnectorServer(
                    new JMXServiceURL("service:jmx:rmi://localhost"), null, MBeanServerFactory.newMBeanServer());
            connector.start();
            try (JMXConnector client = JMXConnectorFactory.connect(connector.getAddress())) {
                return client.getConnectionId()
                        + client.getMBeanServerConnection().getMBeanCount();
            }
        });
        tell("loggers", () -> Collections.list(LogManager.getLogManager().getLoggerNames()));
        System.getLogger("cases").log(System.Logger.Level.INFO, "logged");
        tell("clock", System::nanoTime);
        tell("identity hash", () -> new Object().hashCode());
    }
}
