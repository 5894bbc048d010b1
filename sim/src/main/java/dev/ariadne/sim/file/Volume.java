package dev.ariadne.sim.file;

/** The file systems that a machine has mounted. */
enum Volume {
    DISK("/dev/sda", "/", "ext4"),

    /** The JDK, the class path and the default files of {@code /etc}. */
    INSTALLED("/dev/sdb", "/usr", "squashfs"),

    DEVICES("udev", "/dev", "devtmpfs"),
    PROC("proc", "/proc", "proc"),
    SYS("sysfs", "/sys", "sysfs");

    final String device;
    final String mountPoint;
    final String type;

    Volume(String device, String mountPoint, String type) {
        this.device = device;
        this.mountPoint = mountPoint;
        this.type = type;
    }

    /** Returns the device number that {@code stat} reports. */
    long number() {
        return switch (this) {
            case DISK -> 1;
            case INSTALLED -> 2;
            case DEVICES -> 3;
            case PROC -> 4;
            case SYS -> 5;
        };
    }
}
