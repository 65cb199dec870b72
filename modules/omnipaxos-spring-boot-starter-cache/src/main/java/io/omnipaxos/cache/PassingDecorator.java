package io.omnipaxos.cache;

import org.jspecify.annotations.Nullable;

import org.springframework.cache.Cache;
import org.springframework.cache.transaction.TransactionAwareCacheDecorator;

/**
 * Is Spring's decorator for transactions, so that casts work, but passes changes on at
 * once. A shared cache delays them itself, and after the commit it could no longer tell
 * who has put a value.
 */
final class PassingDecorator extends TransactionAwareCacheDecorator {

	PassingDecorator(Cache shared) {
		super(shared);
	}

	@Override
	public void put(Object key, @Nullable Object value) {
		getTargetCache().put(key, value);
	}

	@Override
	public void evict(Object key) {
		getTargetCache().evict(key);
	}

	@Override
	public void clear() {
		getTargetCache().clear();
	}

}
