package io.omnipaxos.node.wire;

import java.util.List;
import java.util.SplittableRandom;

import io.omnipaxos.core.message.Envelope;
import io.omnipaxos.test.internal.Effort;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

/**
 * Any input of a peer results in a frame or a {@link FrameException}. Changes valid
 * frames at random. A failure message contains the seed, with which
 * {@code -Domnipaxos.fuzz.seed} repeats the run.
 */
@Tag("seeded")
class FrameFuzzTests {

	private static final int ROUNDS = Effort.times(8_000);

	private static final List<Envelope> SAMPLES = MessageSamples.all().stream().map(MessageSamples::envelope).toList();

	@Test
	void mutatedFramesAreReadOrRefused() throws FrameException {
		FrameCodec codec = new FrameCodec(FrameFormat.CBOR, 1 << 16);
		Long only = Long.getLong("omnipaxos.fuzz.seed");
		if (only != null) {
			isRefused(codec, only);
			return;
		}
		int refused = 0;
		for (int seed = 0; seed < ROUNDS; seed++) {
			refused += isRefused(codec, seed) ? 1 : 0;
		}
		assertThat(refused).as("mutations that matter").isBetween(ROUNDS / 10, ROUNDS - 1);
	}

	private static boolean isRefused(FrameCodec codec, long seed) throws FrameException {
		SplittableRandom random = new SplittableRandom(seed);
		int first = random.nextInt(SAMPLES.size());
		List<Envelope> some = SAMPLES.subList(first, random.nextInt(first, SAMPLES.size()) + 1);
		byte[] bytes = mutate(codec.encode(new Frame("kv", some)), random);
		try {
			codec.decode(bytes, 0, bytes.length);
			return false;
		}
		catch (FrameException ex) {
			return true;
		}
		catch (RuntimeException | StackOverflowError | OutOfMemoryError ex) {
			return fail("Again with -Domnipaxos.fuzz.seed=" + seed, ex);
		}
	}

	private static byte[] mutate(byte[] bytes, SplittableRandom random) {
		byte[] mutated = bytes;
		int mutations = 1 + random.nextInt(4);
		for (int i = 0; i < mutations && mutated.length > 0; i++) {
			int at = random.nextInt(mutated.length);
			switch (random.nextInt(4)) {
				case 0 -> mutated[at] ^= (byte) (1 << random.nextInt(Byte.SIZE));
				case 1 -> mutated[at] = (byte) random.nextInt();
				case 2 -> mutated = without(mutated, at, Math.min(mutated.length - at, 1 + random.nextInt(8)));
				default -> mutated[at] = mutated[random.nextInt(mutated.length)];
			}
		}
		return mutated;
	}

	private static byte[] without(byte[] bytes, int at, int count) {
		byte[] shorter = new byte[bytes.length - count];
		System.arraycopy(bytes, 0, shorter, 0, at);
		System.arraycopy(bytes, at + count, shorter, at, shorter.length - at);
		return shorter;
	}

}
