package io.omnipaxos.node.state;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.Collection;
import java.util.Comparator;

import io.omnipaxos.objects.internal.shape.PlainObjects;

/**
 * Identifies versions of an application by the code of some of its classes, and by the
 * algorithm of the digests.
 */
final class CodeVersion {

	private CodeVersion() {
	}

	/** Returns a digest of the class files, or of their names if there are no files. */
	static long of(Collection<Class<?>> classes) {
		MessageDigest digest = RequestPrint.sha256();
		digest.update((byte) PlainObjects.DIGEST_FORM);
		classes.stream().sorted(Comparator.comparing(Class::getName)).forEach((type) -> add(type, digest));
		return ByteBuffer.wrap(digest.digest()).getLong();
	}

	private static void add(Class<?> type, MessageDigest digest) {
		digest.update(type.getName().getBytes(StandardCharsets.UTF_8));
		String file = type.getName().substring(type.getName().lastIndexOf('.') + 1) + ".class";
		try (InputStream code = type.getResourceAsStream(file)) {
			if (code != null) {
				digest.update(code.readAllBytes());
			}
		}
		catch (IOException ex) {
			throw new IllegalStateException("Can't read the code of " + type.getName(), ex);
		}
	}

}
