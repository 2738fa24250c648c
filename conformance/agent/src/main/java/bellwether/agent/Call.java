package bellwether.agent;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.Lock;
import java.util.function.Consumer;

/** One call of a patched method. The public methods are for the code that {@link Patcher} puts into Kafka. */
public final class Call {
    private static final Method[] METHODS = Method.values();

    final Object self;
    /** A hook may replace them. */
    final Object[] arguments;
    /** What the method returned, once it has ended. A hook may replace it. */
    Object result;
    /** What the method threw, or null. */
    Throwable thrown;

    private RuntimeException refusal;
    private final List<Runnable> afterwards = new ArrayList<>();
    private final List<Runnable> cleanups = new ArrayList<>();

    private Call(Object self, Object[] arguments) {
        this.self = self;
        this.arguments = arguments;
    }

    public static Call begin(int method, Object self, Object[] arguments) {
        Call call = new Call(self, arguments);
        try {
            for (Consumer<Call> hook : METHODS[method].hooks) {
                if (call.refusal == null) {
                    hook.accept(call);
                }
            }
        } catch (RuntimeException | LinkageError cause) {
            throw Agent.fail(cause);
        }
        if (call.refusal != null) {
            call.end(null, call.refusal);
            throw call.refusal;
        }
        return call;
    }

    public Object end(Object returned, Throwable failure) {
        result = returned;
        thrown = failure;
        try {
            afterwards.forEach(Runnable::run);
            for (int i = cleanups.size() - 1; i >= 0; i--) {
                cleanups.get(i).run();
            }
        } catch (RuntimeException | LinkageError cause) {
            throw Agent.fail(cause);
        }
        return result;
    }

    /** Runs an action when the method has returned or thrown. Such actions run in the order in which they were added. */
    void after(Runnable action) {
        afterwards.add(action);
    }

    /** Like {@link #after}, only if the method has returned. */
    void afterReturn(Runnable action) {
        after(() -> {
            if (thrown == null) {
                action.run();
            }
        });
    }

    /** Makes the call throw, without running the method or the other hooks. */
    void refuse(RuntimeException exception) {
        refusal = exception;
    }

    /** Holds a lock until the call and the actions after it have ended. */
    void hold(Lock lock) {
        lock.lock();
        cleanups.add(lock::unlock);
    }

    /** Gives a variable a value until the call and the actions after it have ended. */
    <T> void set(ThreadLocal<T> variable, T value) {
        T before = variable.get();
        variable.set(value);
        cleanups.add(() -> variable.set(before));
    }
}
