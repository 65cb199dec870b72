package io.omnipaxos.cache;

import java.util.AbstractMap;
import java.util.AbstractSet;
import java.util.Collection;
import java.util.Iterator;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

/**
 * A cache as a map, for applications that use the native cache. It shows the values that
 * this instance may serve, and its changes hold on all instances. Other instances have
 * other keys, so removing by a condition, or through an iterator, clears the cache.
 */
final class ClusterMap extends AbstractMap<Object, Object> implements ConcurrentMap<Object, Object> {

	private final ClusterCache cache;

	ClusterMap(ClusterCache cache) {
		this.cache = cache;
	}

	ClusterCache cache() {
		return this.cache;
	}

	@Override
	public @Nullable Object get(Object key) {
		return this.cache.lookup(key);
	}

	@Override
	public boolean containsKey(Object key) {
		return peek(key) != null;
	}

	@Override
	public @Nullable Object computeIfAbsent(Object key, Function<? super Object, ?> loader) {
		try {
			return this.cache.load(key, () -> loader.apply(key));
		}
		catch (CompletionException ex) {
			throw (ex.getCause() instanceof RuntimeException cause) ? cause : ex;
		}
	}

	@Override
	public @Nullable Object put(Object key, Object value) {
		Object old = peek(key);
		this.cache.put(key, value);
		return old;
	}

	@Override
	public synchronized @Nullable Object putIfAbsent(Object key, Object value) {
		return this.cache.storeIfAbsent(key, value);
	}

	@Override
	public synchronized @Nullable Object replace(Object key, Object value) {
		Object old = peek(key);
		if (old != null) {
			this.cache.update(key, value);
		}
		else {
			// Another instance may have the value that is to be replaced.
			this.cache.evict(key);
		}
		return old;
	}

	@Override
	public synchronized boolean replace(Object key, Object expected, Object value) {
		boolean matches = expected.equals(peek(key));
		if (matches) {
			this.cache.update(key, value);
		}
		return matches;
	}

	@Override
	public @Nullable Object remove(Object key) {
		Object old = peek(key);
		this.cache.evict(key);
		return old;
	}

	@Override
	public synchronized boolean remove(Object key, Object expected) {
		return expected.equals(peek(key)) && this.cache.evictIfPresent(key);
	}

	@Override
	public void clear() {
		this.cache.clear();
	}

	@Override
	public Set<Object> keySet() {
		return new View<>(Entry::getKey) {

			@Override
			public boolean contains(Object key) {
				return containsKey(key);
			}

			@Override
			public boolean remove(Object key) {
				return ClusterMap.this.cache.evictIfPresent(key);
			}

		};
	}

	@Override
	public Collection<Object> values() {
		return new View<>(Entry::getValue);
	}

	@Override
	public Set<Entry<Object, Object>> entrySet() {
		return new View<>((entry) -> entry);
	}

	private @Nullable Object peek(Object key) {
		return this.cache.values().peek(key);
	}

	private Stream<Entry<Object, Object>> entries() {
		return this.cache.values()
			.keys()
			.flatMap((key) -> Stream.ofNullable(peek(key)).map((value) -> Map.entry(key, value)));
	}

	private class View<E> extends AbstractSet<E> {

		private final Function<Entry<Object, Object>, E> part;

		View(Function<Entry<Object, Object>, E> part) {
			this.part = part;
		}

		@Override
		public Stream<E> stream() {
			ClusterMap.this.cache.warnOnce("lists only the entries of this instance, so evicting the listed keys leaves"
					+ " old values at the others. To evict by a condition, use removeIf or clear");
			return entries().map(this.part);
		}

		@Override
		public int size() {
			return (int) entries().count();
		}

		@Override
		public Iterator<E> iterator() {
			Iterator<E> copy = stream().toList().iterator();
			return new Iterator<>() {

				private boolean cleared;

				@Override
				public boolean hasNext() {
					return copy.hasNext();
				}

				@Override
				public E next() {
					return copy.next();
				}

				@Override
				public void remove() {
					if (!this.cleared) {
						clear();
						this.cleared = true;
					}
				}

			};
		}

		@Override
		public boolean removeIf(Predicate<? super E> condition) {
			boolean matches = entries().map(this.part).anyMatch(condition);
			clear();
			return matches;
		}

		@Override
		public boolean removeAll(Collection<?> removed) {
			return removeIf(removed::contains);
		}

		@Override
		public boolean retainAll(Collection<?> kept) {
			return removeIf((element) -> !kept.contains(element));
		}

		@Override
		public void clear() {
			ClusterMap.this.clear();
		}

	}

}
