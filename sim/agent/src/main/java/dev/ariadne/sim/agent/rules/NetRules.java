package dev.ariadne.sim.agent.rules;

import java.util.List;
import java.util.Set;

/**
 * The rules for sockets, channels and host names. They intercept the JDK's system calls, so sockets, channels, adaptors and selectors run the
 * JDK's own code.
 */
final class NetRules {
    private static final int JDK = Runtime.version().feature();
    private static final String CH = "sun/nio/ch/";
    private static final String DESCRIPTOR = "Ljava/io/FileDescriptor;";
    private static final String TWO_THREADS = "Ljava/lang/Thread;Ljava/lang/Thread;";

    /** The dispatcher of files, which older releases also use for pipes. JDK 20 moved its methods into a superclass. */
    private static final String PIPES = JDK >= 20 && JDK < 25 ? "UnixFileDispatcherImpl." : "FileDispatcherImpl.";

    /** The rules that must match; see {@link JdkRequirements}. */
    static final List<Set<String>> NEEDED = List.of(
            Set.of(CH + "Net.socket(Ljava/net/ProtocolFamily;Z)" + DESCRIPTOR),
            Set.of(
                    CH + "Net.serverSocket(Ljava/net/ProtocolFamily;Z)" + DESCRIPTOR,
                    CH + "Net.serverSocket(Ljava/net/ProtocolFamily;)" + DESCRIPTOR),
            Set.of(CH + "Net.bind(Ljava/net/ProtocolFamily;" + DESCRIPTOR + "Ljava/net/InetAddress;I)V"),
            Set.of(CH + "Net.connect(Ljava/net/ProtocolFamily;" + DESCRIPTOR + "Ljava/net/InetAddress;I)I"),
            Set.of(CH + "Net.accept(" + DESCRIPTOR + DESCRIPTOR + "[Ljava/net/InetSocketAddress;)I"),
            Set.of(CH + "Net.poll(" + DESCRIPTOR + "IJ)I"),
            Set.of(CH + "SocketDispatcher.read(" + DESCRIPTOR + "JI)I"),
            Set.of(CH + "SocketDispatcher.write(" + DESCRIPTOR + "JI)I"),
            Set.of(
                    CH + "SocketDispatcher.close(" + DESCRIPTOR + ")V",
                    CH + "UnixDispatcher.close(" + DESCRIPTOR + ")V"),
            Set.of(
                    CH + "SocketDispatcher.preClose(" + DESCRIPTOR + ")V",
                    CH + "SocketDispatcher.preClose(" + DESCRIPTOR + "JJ)V",
                    CH + "NativeDispatcher.implPreClose(" + DESCRIPTOR + "JJ)V",
                    CH + "UnixDispatcher.implPreClose(" + DESCRIPTOR + "JJ)V",
                    CH + "UnixDispatcher.implPreClose(" + DESCRIPTOR + TWO_THREADS + ")V"),
            Set.of("java/net/InetAddress.getLocalHost()Ljava/net/InetAddress;"),
            Set.of(
                    "java/net/InetAddress.getAllByName0(Ljava/lang/String;Ljava/net/InetAddress;ZZ)[Ljava/net/InetAddress;",
                    "java/net/InetAddress.getAllByName0(Ljava/lang/String;Z)[Ljava/net/InetAddress;"));

    private NetRules() {}

    static void add(Rules rules) {
        sockets(rules);
        bytes(rules);
        multicast(rules);
        unixDomain(rules);
        waiting(rules);
        pollers(rules);
        names(rules);
        interfaces(rules);
        http(rules);
        rules.search(
                "sun/nio/ch/*",
                "java/nio/channels/*",
                "java/net/*",
                "sun/net/*",
                "com/sun/net/httpserver/*",
                "jdk/internal/net/http/*");
        rules.refuseNative(
                List.of("sun/nio/ch/", "java/net/", "sun/net/"),
                List.of(
                        CH + "NativeSocketAddress.",
                        CH + "NativeThread.",
                        CH + "IOUtil.",
                        CH + "EPoll.",
                        CH + "Net.init",
                        CH + "Net.is",
                        CH + "Net.should",
                        CH + "Net.can",
                        CH + "Net.poll",
                        CH + "File",
                        CH + "UnixFileDispatcherImpl.",
                        "java/net/DatagramPacket.init",
                        "sun/net/PortConfig."));
    }

    private static void sockets(Rules rules) {
        String net = CH + "Net.";
        String family = "Ljava/net/ProtocolFamily;";
        String address = "Ljava/net/InetSocketAddress;";
        String option = "Ljava/net/SocketOption;";
        rules.answer(net + "isIPv6Available()Z", "SocketHooks.isIPv6Available");
        rules.answer(net + "socket(" + family + "Z)" + DESCRIPTOR, "SocketHooks.socket");
        rules.answer(net + "serverSocket(" + family + "Z)" + DESCRIPTOR, "SocketHooks.serverSocket");
        rules.answer(net + "serverSocket(" + family + ")" + DESCRIPTOR, "SocketHooks.serverSocket");
        rules.answer(net + "bind(" + family + DESCRIPTOR + "Ljava/net/InetAddress;I)V", "SocketHooks.bind");
        rules.answer(net + "connect(" + family + DESCRIPTOR + "Ljava/net/InetAddress;I)I", "SocketHooks.connect");
        rules.answer(net + "localAddress(" + DESCRIPTOR + ")" + address, "SocketHooks.localAddress");
        rules.answer(net + "remoteAddress(" + DESCRIPTOR + ")" + address, "SocketHooks.remoteAddress");
        rules.answer(
                net + "getSocketOption(" + DESCRIPTOR + family + option + ")Ljava/lang/Object;",
                "SocketHooks.getSocketOption");
        rules.answer(
                net + "setSocketOption(" + DESCRIPTOR + family + option + "Ljava/lang/Object;)V",
                "SocketHooks.setSocketOption");
        rules.call(net + "listen(" + DESCRIPTOR + "I)V", "SocketHooks.listen");
        rules.call(net + "accept(" + DESCRIPTOR + DESCRIPTOR + "[" + address + ")I", "SocketHooks.accept");
        rules.call(net + "shutdown(" + DESCRIPTOR + "I)V", "SocketHooks.shutdown");
        rules.call(net + "poll(" + DESCRIPTOR + "IJ)I", "SocketHooks.poll");
        rules.call(net + "pollConnect(" + DESCRIPTOR + "J)Z", "SocketHooks.pollConnect");
        rules.call(net + "sendOOB(" + DESCRIPTOR + "B)I", "SocketHooks.sendOOB");
        rules.call(net + "available(" + DESCRIPTOR + ")I", "SocketHooks.available");
        rules.call(CH + "UnixAsynchronousSocketChannelImpl.checkConnect(I)V", "SocketHooks.checkConnect");
    }

    private static void bytes(Rules rules) {
        String datagrams = CH + "DatagramChannelImpl.";
        rules.call(datagrams + "receive0(" + DESCRIPTOR + "JIJZ)I", "DatagramHooks.receive0");
        rules.call(datagrams + "send0(" + DESCRIPTOR + "JIJI)I", "DatagramHooks.send0");
        rules.call(datagrams + "disconnect0(" + DESCRIPTOR + "Z)V", "DatagramHooks.disconnect0");
        for (String method : new String[] {"read", "write"}) {
            String signature = method + "(" + DESCRIPTOR + "JI)I";
            String vector = method + "v(" + DESCRIPTOR + "JI)J";
            for (String type : new String[] {"SocketDispatcher.", PIPES}) {
                rules.answer(CH + type + signature, "SocketHooks." + method);
                rules.answer(CH + type + vector, "SocketHooks." + method + "v");
            }
            rules.answer(CH + "DatagramDispatcher." + signature, "DatagramHooks." + method);
            rules.answer(CH + "DatagramDispatcher." + vector, "DatagramHooks." + method + "v");
        }
        for (String name : new String[] {"SocketDispatcher.", "DatagramDispatcher.", "UnixDispatcher.", PIPES}) {
            String type = CH + name;
            rules.answer(type + "close(" + DESCRIPTOR + ")V", "SocketHooks.close");
            rules.answer(type + "preClose(" + DESCRIPTOR + ")V", "SocketHooks.preClose");
            rules.answer(type + "preClose(" + DESCRIPTOR + "JJ)V", "SocketHooks.preClose");
            rules.answer(type + "implPreClose(" + DESCRIPTOR + "JJ)V", "SocketHooks.preClose");
            rules.answer(type + "implPreClose(" + DESCRIPTOR + TWO_THREADS + ")V", "SocketHooks.preClose");
        }
    }

    private static void multicast(Rules rules) {
        for (String method : new String[] {
            "join4(%sIII)I",
            "drop4(%sIII)V",
            "block4(%sIII)I",
            "unblock4(%sIII)V",
            "join6(%s[BI[B)I",
            "drop6(%s[BI[B)V",
            "block6(%s[BI[B)I",
            "unblock6(%s[BI[B)V"
        }) {
            rules.answer(CH + "Net." + method.replace("%s", DESCRIPTOR), "MulticastHooks." + Rules.nameOf(method));
        }
        for (String version : new String[] {"4", "6"}) {
            rules.call(
                    CH + "Net.setInterface" + version + "(" + DESCRIPTOR + "I)V",
                    "MulticastHooks.setInterface" + version);
            rules.call(
                    CH + "Net.getInterface" + version + "(" + DESCRIPTOR + ")I",
                    "MulticastHooks.getInterface" + version);
        }
    }

    private static void unixDomain(Rules rules) {
        String address = "Ljava/net/UnixDomainSocketAddress;";
        String path = "Ljava/nio/file/Path;";
        for (String method : new String[] {
            "socket()" + DESCRIPTOR,
            "bind(" + DESCRIPTOR + path + ")V",
            "connect(" + DESCRIPTOR + path + ")I",
            "accept(" + DESCRIPTOR + DESCRIPTOR + "[Ljava/lang/String;)I",
            "localAddress(" + DESCRIPTOR + ")" + address,
            "generateTempName()" + address
        }) {
            rules.answer(CH + "UnixDomainSockets." + method, "UnixSocketHooks." + Rules.nameOf(method));
        }
        rules.answer("java/net/UnixDomainSocketAddress.of(" + path + ")" + address, "UnixSocketHooks.address");
        rules.read(CH + "UnixDomainSockets.UNNAMED", "UnixSocketHooks.unnamed");
        rules.read(CH + "UnixDomainSockets$UnnamedHolder.UNNAMED", "UnixSocketHooks.unnamed");
    }

    private static void waiting(Rules rules) {
        rules.call(CH + "EPoll.create()I", "PollHooks.create");
        rules.call(CH + "EPoll.ctl(IIII)I", "PollHooks.ctl");
        rules.call(CH + "EPoll.wait(IJII)I", "PollHooks.wait");
        rules.call(CH + "EventFD.eventfd0()I", "PollHooks.eventfd0");
        rules.call(CH + "EventFD.set0(I)I", "PollHooks.set0");
        rules.call(CH + "IOUtil.makePipe(Z)J", "PollHooks.makePipe");
        rules.call(CH + "IOUtil.write1(IB)I", "PollHooks.write1");
        rules.call(CH + "IOUtil.drain(I)Z", "PollHooks.drain");
        rules.call(CH + "IOUtil.drain1(I)I", "PollHooks.drain1");
        rules.call(CH + "IOUtil.configureBlocking(" + DESCRIPTOR + "Z)V", "PollHooks.configureBlocking");
        rules.call(CH + "IOUtil.configureBlocking(IZ)V", "PollHooks.configureBlocking");
        rules.call(CH + "FileDispatcherImpl.closeIntFD(I)V", "PollHooks.closeIntFD");
        String provider = "java/nio/channels/spi/AsynchronousChannelProvider.openAsynchronous";
        String group = "SocketChannel(Ljava/nio/channels/AsynchronousChannelGroup;)Ljava/nio/channels/Asynchronous";
        rules.call(provider + group + "SocketChannel;", "GroupHooks.open");
        rules.call(provider + "Server" + group + "ServerSocketChannel;", "GroupHooks.openServer");
        rules.search(CH + "EPollSelectorImpl", CH + "EPollPort", CH + "EventFD", CH + "NioSocketImpl");
    }

    /** Replaces the calls of the pollers of virtual threads, so that a machine does not even initialize their class. */
    private static void pollers(Rules rules) {
        rules.call(CH + "Poller.poll(IIJLjava/util/function/BooleanSupplier;)V", "PollerHooks.poll");
        rules.call(CH + "Poller.pollSelector(IJ)V", "PollerHooks.pollSelector");
        // From JDK 27 on, stopPoll(int) is a private instance method with another purpose.
        for (String parameters : JDK < 27 ? List.of("I", "II") : List.of("Ljava/lang/Thread;")) {
            rules.call(CH + "Poller.stopPoll(" + parameters + ")V", "PollerHooks.stopPoll");
        }
    }

    private static void names(Rules rules) {
        String address = "java/net/InetAddress";
        String all = address + ".getAllByName0(Ljava/lang/String;";
        String named = address + ".getHostFromNameService(L" + address + ";";
        for (String method : new String[] {"getLocalHost", "getLoopbackAddress", "anyLocalAddress"}) {
            rules.answer(address + "." + method + "()L" + address + ";", "NetHooks." + method);
        }
        for (String type : new String[] {"java/net/Inet4AddressImpl", "java/net/Inet6AddressImpl"}) {
            rules.answer(type + ".loopbackAddress()L" + address + ";", "NetHooks.loopbackAddress");
            rules.answer(
                    type + ".isReachable(L" + address + ";ILjava/net/NetworkInterface;I)Z", "NetHooks.isReachable");
        }
        for (String method : new String[] {"nameservers", "searchlist"}) {
            rules.answer(
                    "sun/net/dns/ResolverConfigurationImpl." + method + "()Ljava/util/List;", "NetHooks." + method);
        }
        rules.refuse("java/net/AbstractPlainSocketImpl.socketCreate(ZZ)V");
        rules.refuse("java/net/AbstractPlainDatagramSocketImpl.datagramSocketCreate()V");
        rules.refuse("java/net/InetAddressImpl.getLocalHostName()Ljava/lang/String;");
        rules.refuse("java/net/InetAddressImpl.getHostByAddr([B)Ljava/lang/String;");
        rules.answer(all + "L" + address + ";ZZ)[L" + address + ";", "NetHooks.getAllByName0");
        rules.answer(all + "ZZ)[L" + address + ";", "NetHooks.getAllByName0");
        rules.answer(all + "Z)[L" + address + ";", "NetHooks.getAllByName0");
        rules.answer(named + "Z)Ljava/lang/String;", "NetHooks.getHostFromNameService");
        rules.answer(named + ")Ljava/lang/String;", "NetHooks.getHostFromNameService");
    }

    private static void interfaces(Rules rules) {
        String type = "java/net/NetworkInterface";
        String address = "(Ljava/net/InetAddress;)";
        for (String method : new String[] {
            "getNetworkInterfaces()Ljava/util/Enumeration;",
            "networkInterfaces()Ljava/util/stream/Stream;",
            "getByName(Ljava/lang/String;)L" + type + ";",
            "getByIndex(I)L" + type + ";",
            "getByInetAddress" + address + "L" + type + ";",
            "isBoundInetAddress" + address + "Z",
            "isUp()Z",
            "isLoopback()Z",
            "isPointToPoint()Z",
            "supportsMulticast()Z",
            "getHardwareAddress()[B",
            "getMTU()I"
        }) {
            rules.answer(type + "." + method, "InterfaceHooks." + Rules.nameOf(method));
        }
    }

    /** Adds the rules for the JVM-wide state of HTTP clients and servers. */
    private static void http(Rules rules) {
        String client = "jdk/internal/net/http/HttpClientImpl";
        rules.read(client + ".ASYNC_POOL", "MachineHooks.asyncPool");
        String register =
                "java/lang/ref/Cleaner.register(Ljava/lang/Object;Ljava/lang/Runnable;)Ljava/lang/ref/Cleaner$Cleanable;";
        for (String type :
                new String[] {CH + "NioSocketImpl", CH + "DatagramChannelImpl", "jdk/internal/net/http/HttpClientFacade"
                }) {
            rules.callWithin(type, register, "SocketHooks.register");
        }
        rules.answer(client + ".isReferenced()Z", "SocketHooks.isReferenced");
        rules.read("jdk/internal/net/http/common/Utils.ALLOWED_HEADERS", "HeaderHooks.allowed");
        rules.search(
                "jdk/internal/net/http/HttpRequestBuilderImpl",
                "jdk/internal/net/http/HttpRequestImpl",
                "jdk/internal/net/http/ImmutableHttpRequest");
    }
}
