package orders;

/** The mistake that {@code -Dbug=NAME} switches on. */
enum Bug {
    NONE,
    LOST_UPDATE,
    DOUBLE_CHARGE,
    DUAL_WRITE,
    EXPIRED_LOCK,
    PARTIAL_MIGRATION,
    CHANGED_FORMAT
}
