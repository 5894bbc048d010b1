package frameworks;

/** Tests call this class only on machines, and {@code .ci/checks/frameworks} requires JaCoCo to report all of its lines as covered. */
public final class Postage {
    /** A final class, which only Mockito's inline mock maker can mock. */
    public static final class Scale {
        public int grams(String parcel) {
            throw new IllegalStateException("No scale is connected");
        }
    }

    private static int parcels;

    private final Scale scale;

    public Postage(Scale scale) {
        this.scale = scale;
    }

    /** Returns the price. The first parcel of a process is free. */
    public int cents(String parcel) {
        int grams = scale.grams(parcel);
        if (parcels++ == 0) {
            return 0;
        }
        return 100 + grams / 10;
    }
}
