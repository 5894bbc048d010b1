package orders;

/** The mistake that {@code -Dbug=NAME} switches on. Each one changes a single statement of the service. */
enum Bug {
    NONE,
    LOST_UPDATE,
    DOUBLE_CHARGE,
    DUAL_WRITE,
    EXPIRED_LOCK
}
