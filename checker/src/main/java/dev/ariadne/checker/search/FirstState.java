package dev.ariadne.checker.search;

import dev.ariadne.checker.history.History;
import dev.ariadne.checker.model.AnyFirst;
import dev.ariadne.checker.model.Model;
import org.jetbrains.annotations.ApiStatus.Internal;

/**
 * The former name of {@link InitialStateChooser}.
 *
 * @deprecated use {@link InitialStateChooser}
 */
@Internal
@Deprecated
public final class FirstState {
    private FirstState() {}

    /** Calls {@link InitialStateChooser#chosen}. */
    public static <S> Model<S> chosen(AnyFirst<S> model, History history, Limits limits) {
        return InitialStateChooser.chosen(model, history, limits);
    }
}
