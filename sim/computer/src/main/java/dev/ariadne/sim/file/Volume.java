package dev.ariadne.sim.file;

/** The file systems that a machine has mounted. */
enum Volume {
    DISK(1, "/dev/sda", "/", "ext4"),

    /** The JDK, the class path and the default files of {@code /etc}. */
    INSTALLED(2, "/dev/sdb", "/usr", "squashfs"),

    DEVICES(3, "udev", "/dev", "devtmpfs"),
    PROC(4, "proc", "/proc", "proc"),
    SYS(5, "sysfs", "/sys", "sysfs");

    /** The device number that {@code stat} reports. */
    final long number;

    final String device;
    final String mountPoint;
    final String type;

    Volume(long number, String device, String mountPoint, String type) {
        this.number = number;
        this.device = device;
        this.mountPoint = mountPoint;
        this.type = type;
    }
}
