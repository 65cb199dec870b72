package io.omnipaxos.support.internal.h2;

import java.lang.reflect.Field;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.locks.ReentrantLock;

import org.h2.engine.SessionLocal;

/**
 * Finds the oldest version that any session may be reading. H2 does not register all of
 * them: after a commit, it may analyse a table, and rely on the retention time for that.
 * For one thread at a time.
 */
final class BusySessions {

	/** H2 holds this lock of a session during each call of JDBC. */
	private final Field lock;

	private Map<SessionLocal, Activity> busy = Map.of();

	private long lastLook;

	BusySessions(Field lock, long version) {
		this.lock = lock;
		this.lastLook = version;
	}

	/**
	 * Returns a version from before all that the sessions are doing now.
	 * @param version the current version
	 */
	long oldestVersion(SessionLocal[] sessions, long version) throws IllegalAccessException {
		Map<SessionLocal, Activity> found = new HashMap<>();
		for (SessionLocal session : sessions) {
			if (((ReentrantLock) this.lock.get(session)).isLocked()) {
				Activity now = new Activity(session.getCommandStartOrEnd(), this.lastLook);
				Activity before = this.busy.getOrDefault(session, now);
				found.put(session, before.begun().equals(now.begun()) ? before : now);
			}
		}
		long oldest = found.values().stream().mapToLong(Activity::notBefore).min().orElse(this.lastLook);
		this.busy = found;
		this.lastLook = version;
		return oldest;
	}

	/**
	 * A statement, or what follows it.
	 *
	 * @param begun its time, which identifies it
	 * @param notBefore a version from before that time
	 */
	private record Activity(Object begun, long notBefore) {
	}

}
