package io.omnipaxos.spring.internal;

import java.util.stream.Stream;

import jakarta.persistence.EntityManager;
import org.hibernate.engine.spi.SessionImplementor;
import org.hibernate.resource.jdbc.spi.LogicalConnectionImplementor;

import org.springframework.orm.jpa.EntityManagerHolder;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.util.ClassUtils;
import org.springframework.util.CollectionUtils;

/** The JPA persistence contexts of the current thread, if the application has JPA. */
public final class PersistenceContexts {

	private static final boolean JPA = isPresent("org.springframework.orm.jpa.EntityManagerHolder")
			&& isPresent("jakarta.persistence.EntityManager");

	private static final boolean HIBERNATE = JPA && isPresent("org.hibernate.engine.spi.SessionImplementor");

	private PersistenceContexts() {
	}

	/** Returns whether a query may be answered with an entity that was loaded before. */
	public static boolean holdEntities() {
		return JPA && Jpa.delegates().anyMatch((context) -> !HIBERNATE || Hibernate.holdsEntities(context));
	}

	/** Returns whether {@link #flushAndClear} would detach anything. */
	public static boolean holdEntitiesOrProxies() {
		return JPA && Jpa.delegates().anyMatch((context) -> !HIBERNATE || Hibernate.holdsAnything(context));
	}

	/**
	 * Returns idle connections to their pool. Hibernate keeps one after a commit, until
	 * the persistence context is closed, and takes another when it needs one.
	 */
	public static void releaseConnections() {
		if (HIBERNATE) {
			Jpa.delegates().forEach(Hibernate::releaseConnection);
		}
	}

	/** Writes the changes of the current transaction, and detaches its entities. */
	public static void flushAndClear() {
		if (JPA) {
			Jpa.flushAndClear();
		}
	}

	private static boolean isPresent(String name) {
		return ClassUtils.isPresent(name, PersistenceContexts.class.getClassLoader());
	}

	private static final class Jpa {

		static void flushAndClear() {
			for (EntityManager entities : open().filter(EntityManager::isJoinedToTransaction).toList()) {
				entities.flush();
				entities.clear();
			}
		}

		static Stream<Object> delegates() {
			return open().map(EntityManager::getDelegate);
		}

		private static Stream<EntityManager> open() {
			return TransactionSynchronizationManager.getResourceMap()
				.values()
				.stream()
				.filter(EntityManagerHolder.class::isInstance)
				.map((holder) -> ((EntityManagerHolder) holder).getEntityManager())
				.filter(EntityManager::isOpen);
		}

	}

	private static final class Hibernate {

		static boolean holdsEntities(Object context) {
			return !(context instanceof SessionImplementor session) || session.getStatistics().getEntityCount() > 0;
		}

		static boolean holdsAnything(Object context) {
			return !(context instanceof SessionImplementor session)
					|| !CollectionUtils.isEmpty(session.getPersistenceContextInternal().getEntityHoldersByKey());
		}

		static void releaseConnection(Object context) {
			if (context instanceof SessionImplementor session && !session.isTransactionInProgress()) {
				LogicalConnectionImplementor connection = session.getJdbcCoordinator().getLogicalConnection();
				if (connection.isPhysicallyConnected() && !connection.getResourceRegistry().hasRegisteredResources()) {
					connection.manualDisconnect();
				}
			}
		}

	}

}
