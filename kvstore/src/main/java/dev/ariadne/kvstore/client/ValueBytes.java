package dev.ariadne.kvstore.client;

import dev.ariadne.kvstore.command.Command.InSession;
import dev.ariadne.kvstore.command.KvOperation.CompareAndSet;
import dev.ariadne.kvstore.command.KvOperation.IfRevision;
import dev.ariadne.kvstore.command.KvOperation.IfRevisionIn;
import dev.ariadne.kvstore.command.KvOperation.Put;
import dev.ariadne.kvstore.command.Operation;
import org.jetbrains.annotations.ApiStatus.Internal;

/** Computes the size of the values that an operation sends, without encoding the operation. */
@Internal
public final class ValueBytes {
    private ValueBytes() {}

    public static int of(Operation operation) {
        if (operation instanceof InSession command) {
            return of(command.update());
        } else if (operation instanceof IfRevision conditional) {
            return of(conditional.then());
        } else if (operation instanceof IfRevisionIn conditional) {
            return of(conditional.then());
        } else if (operation instanceof CompareAndSet swap) {
            return swap.value().length()
                    + (swap.expected() == null ? 0 : swap.expected().length());
        }
        return operation instanceof Put put ? put.value().length() : 0;
    }
}
