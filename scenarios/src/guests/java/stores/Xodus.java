package stores;

import jetbrains.exodus.ArrayByteIterable;
import jetbrains.exodus.ByteIterable;
import jetbrains.exodus.bindings.LongBinding;
import jetbrains.exodus.env.Environment;
import jetbrains.exodus.env.EnvironmentConfig;
import jetbrains.exodus.env.Environments;
import jetbrains.exodus.env.Store;
import jetbrains.exodus.env.StoreConfig;

/** Xodus with a durable log, and a transaction for each change. */
public final class Xodus implements Keeper.Store {
    private final Environment environment = Environments.newInstance(
            "/data/store", new EnvironmentConfig().setLogDurableWrite(true).setLogCacheShared(false));
    private final Store texts = environment.computeInTransaction(
            transaction -> environment.openStore("texts", StoreConfig.WITHOUT_DUPLICATES, transaction));

    @Override
    public void put(long number, byte[] text) {
        environment.executeInTransaction(
                transaction -> texts.put(transaction, LongBinding.longToEntry(number), new ArrayByteIterable(text)));
    }

    @Override
    public byte[] get(long number) {
        ByteIterable found = environment.computeInReadonlyTransaction(
                transaction -> texts.get(transaction, LongBinding.longToEntry(number)));
        return found == null ? null : java.util.Arrays.copyOf(found.getBytesUnsafe(), found.getLength());
    }
}
