package planted;

/** The tests of {@link SixBugs} pass once the programs are corrected. */
class CorrectedProgramsTest extends SixBugs {
    @Override
    String isCorrected() {
        return "true";
    }
}
