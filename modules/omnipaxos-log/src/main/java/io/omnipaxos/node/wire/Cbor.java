package io.omnipaxos.node.wire;

/**
 * The initial byte of an item in CBOR (RFC 8949, section 3): three bits of major type,
 * and five of additional information.
 * <p>
 * Jackson's CBOR module must not be a dependency. Spring would detect it, and let every
 * controller of the application answer in CBOR, without the application's mix-ins. A
 * relocated copy would only fit one version of the application's Jackson.
 */
final class Cbor {

	/** Selects the major type. */
	static final int MAJOR_TYPE = 0xe0;

	static final int UNSIGNED = 0x00;

	static final int NEGATIVE = 0x20;

	static final int BYTES = 0x40;

	static final int TEXT = 0x60;

	static final int ARRAY = 0x80;

	static final int MAP = 0xa0;

	static final int SIMPLE = 0xe0;

	/** From here on, an argument of 1, 2, 4 or 8 bytes follows the initial byte. */
	static final int ONE_BYTE = 24;

	static final int EIGHT_BYTES = 27;

	/** The item has no length, and ends with a {@link #BREAK}. */
	static final int INDEFINITE = 31;

	static final int FALSE = 0xf4;

	static final int TRUE = 0xf5;

	static final int BREAK = 0xff;

	private Cbor() {
	}

}
