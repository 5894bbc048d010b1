package dev.ariadne.scenarios.oracle;

/**
 * A behaviour that a run can reach, such as one outcome of a comparison in the code, or one kind of message in one state of its receiver.
 *
 * @param family the method, message or event of which this feature is a case
 * @param detail distinguishes the cases of a family
 */
public record Feature(String family, String detail) {
    /** Returns the name used in the corpus file. */
    public String text() {
        return detail.isEmpty() ? family : family + ": " + detail;
    }
}
