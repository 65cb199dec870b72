package io.omnipaxos.node.internal.settings;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Reads text files from common editors and shells: UTF-8 with or without a byte order
 * mark, and UTF-16, which PowerShell writes.
 */
final class TextFile {

	private static final char BYTE_ORDER_MARK = '\ufeff';

	private TextFile() {
	}

	static String read(Path file) throws IOException {
		byte[] bytes = Files.readAllBytes(file);
		String text = decode(bytes);
		return (!text.isEmpty() && text.charAt(0) == BYTE_ORDER_MARK) ? text.substring(1) : text;
	}

	private static String decode(byte[] bytes) {
		Charset charset = StandardCharsets.UTF_8;
		if (bytes.length > 1 && (startsWith(bytes, 0xff, 0xfe) || bytes[1] == 0)) {
			charset = StandardCharsets.UTF_16LE;
		}
		else if (bytes.length > 1 && (startsWith(bytes, 0xfe, 0xff) || bytes[0] == 0)) {
			charset = StandardCharsets.UTF_16BE;
		}
		try {
			return charset.newDecoder().decode(ByteBuffer.wrap(bytes)).toString();
		}
		catch (CharacterCodingException ex) {
			// An older code page. All of them agree on ASCII, and other characters occur
			// only in comments.
			return new String(bytes, StandardCharsets.ISO_8859_1);
		}
	}

	private static boolean startsWith(byte[] bytes, int first, int second) {
		return (bytes[0] & 0xff) == first && (bytes[1] & 0xff) == second;
	}

}
