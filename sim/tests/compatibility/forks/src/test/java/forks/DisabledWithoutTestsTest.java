package forks;

/** Surefire lists this class, but no fork reports it. */
class DisabledWithoutTestsTest {}
