package dev.ariadne.sim.linux.call;

import dev.ariadne.sim.linux.abi.Errno;
import dev.ariadne.sim.linux.abi.SyscallNames;
import dev.ariadne.sim.linux.net.SocketOptions;
import dev.ariadne.sim.thread.Denial;
import java.util.Set;
import java.util.regex.Pattern;

/** Selects the failed system calls that can explain why a program stalls. */
final class DeniedCalls {
    private static final Set<Errno> OF_FILES = Set.of(Errno.ENOENT, Errno.EACCES, Errno.EROFS, Errno.ENXIO);

    private static final Set<Errno> OF_CALLS = Set.of(
            Errno.ENOSYS,
            Errno.EPERM,
            Errno.EACCES,
            Errno.EOPNOTSUPP,
            Errno.EAFNOSUPPORT,
            Errno.EPROTONOSUPPORT,
            Errno.ESOCKTNOSUPPORT,
            Errno.ENOPROTOOPT);

    /** The C library makes these calls in most processes, and has a complete substitute for each. */
    private static final Set<String> WITH_SUBSTITUTE = Set.of("rseq", "clone3", "statx");

    /** Matches the files that are usually missing on real Linux too: those of a search for programs or libraries, and of SELinux. */
    private static final Pattern USUALLY_MISSING = Pattern.compile(
            "/(usr|s?bin|lib(64)?)/.*|.*(\\.so[.\\d]*|/selinux(/.*)?|/glibc-hwcaps/.*|/(tls|haswell|avx512_1|x86_64))");

    private static final Pattern OF_KERNEL = Pattern.compile("/(proc|sys|dev)/.*");
    private static final Pattern PROCESS_ID = Pattern.compile("(?<=^/proc/|/task/)\\d+");

    private DeniedCalls() {}

    static void report(Call call, int number, Errno errno) {
        String path = OF_FILES.contains(errno) ? call.absolutePath() : null;
        String name = SyscallNames.name(number);
        if (path != null) {
            if (errno != Errno.ENOENT || !USUALLY_MISSING.matcher(path).matches()) {
                boolean isLimit =
                        errno != Errno.ENOENT || OF_KERNEL.matcher(path).matches();
                report(call, new Denial(PROCESS_ID.matcher(path).replaceAll("PID"), errno.name(), isLimit));
            }
        } else if ((OF_CALLS.contains(errno) && !WITH_SUBSTITUTE.contains(name))
                || (errno == Errno.EINVAL && name.equals("prctl"))) {
            report(call, new Denial(describe(call, name), errno.name(), true));
        }
    }

    private static void report(Call call, Denial denial) {
        call.task.thread().reportDenial(denial, call.process.name());
    }

    /** Returns the name of a call, with the arguments that select a feature. */
    private static String describe(Call call, String name) {
        int first = call.argument(0).integer();
        int second = call.argument(1).integer();
        int third = call.argument(2).integer();
        return switch (name) {
            case "getsockopt", "setsockopt" -> name + " with " + SocketOptions.nameOf(second, third);
            case "socket" ->
                "socket with the family " + first + ", type " + (second & SocketCalls.TYPE_BITS) + " and protocol "
                        + third;
            case "prctl" -> "prctl with the option " + first;
            case "ioctl" -> "ioctl with the request 0x" + Integer.toHexString(second);
            default -> name;
        };
    }
}
