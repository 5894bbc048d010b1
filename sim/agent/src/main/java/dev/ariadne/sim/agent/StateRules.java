package dev.ariadne.sim.agent;

/** Rules that give each simulated process its own copy of the JDK's mutable static state. */
final class StateRules {
    private StateRules() {}

    static void add(Rules rules) {
        rules.read("java/net/HttpURLConnection.followRedirects", "StaticHooks.followRedirects");
        rules.answer("java/net/HttpURLConnection.setFollowRedirects(Z)V", "StaticHooks.setFollowRedirects");
        String property = "Property(Ljava/lang/String;";
        rules.answer("java/security/Security.get" + property + ")Ljava/lang/String;", "StaticHooks.getProperty");
        rules.answer("java/security/Security.set" + property + "Ljava/lang/String;)V", "StaticHooks.setProperty");
        rules.own(
                "java/lang/Thread.defaultUncaughtExceptionHandler",
                "java/util/Locale.defaultLocale",
                "java/util/Locale.defaultDisplayLocale",
                "java/util/Locale.defaultFormatLocale",
                "java/util/TimeZone.defaultTimeZone",
                "javax/security/auth/login/Configuration.configuration",
                "java/util/logging/LogManager.manager",
                "java/util/logging/Logger.global");
        rules.callWithin(
                "java/util/logging/LogRecord.<init>(Ljava/util/logging/Level;Ljava/lang/String;)V",
                "java/util/concurrent/atomic/AtomicLong.getAndIncrement()J",
                "ChanceHooks.logRecord");
        rules.search("java/util/logging/*");
        rules.own("java/util/Collections.r");
        rules.renew(
                "jdk/internal/net/http/HttpClientImpl.CLIENT_IDS",
                "sun/net/www/http/HttpClient.kac",
                "sun/net/www/protocol/https/HttpsClient.kac",
                "sun/net/www/http/KeepAliveStream.queue",
                "sun/net/www/protocol/http/AuthCacheValue.cache",
                "java/net/URL.handlers",
                "java/net/ProxySelector.theProxySelector");
        rules.own(
                "sun/net/www/http/KeepAliveStream.cleanerThread",
                "java/net/URL.factory",
                "java/net/URLConnection.factory",
                "java/net/Socket.factory",
                "java/net/ServerSocket.factory",
                "java/net/Authenticator.theAuthenticator",
                "java/net/CookieHandler.cookieHandler",
                "java/net/ResponseCache.theResponseCache");
    }
}
