package io.omnipaxos.spring.internal.tables;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.OutputStreamWriter;
import java.io.Reader;
import java.io.Writer;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Types;
import java.sql.Blob;
import java.time.OffsetDateTime;
import java.util.List;

import org.jspecify.annotations.Nullable;

/**
 * Hashes rows, equally in every time zone. Large objects are streamed. For one thread.
 */
final class RowHash {

	private final List<Column> columns;

	private final MessageDigest hash = sha256();

	private final ByteBuffer length = ByteBuffer.allocate(Integer.BYTES);

	RowHash(List<Column> columns) {
		this.columns = columns;
	}

	long of(ResultSet row) throws SQLException {
		for (Column column : this.columns) {
			byte[] value = valueOf(row, column);
			this.hash.update(this.length.putInt(0, (value != null) ? value.length : -1).array());
			if (value != null) {
				this.hash.update(value);
			}
		}
		return ByteBuffer.wrap(this.hash.digest()).getLong();
	}

	private static byte @Nullable [] valueOf(ResultSet row, Column column) throws SQLException {
		int number = column.number();
		// PostgreSQL keeps a large object under a number, which differs between nodes.
		int type = column.typeName().equals("oid") ? Types.BLOB : column.type();
		try {
			return switch (type) {
				case Types.BINARY, Types.VARBINARY, Types.LONGVARBINARY, Types.JAVA_OBJECT -> row.getBytes(number);
				case Types.BLOB -> hashOf(row.getBlob(number));
				case Types.CLOB, Types.NCLOB -> hashOf(row.getCharacterStream(number));
				case Types.TIMESTAMP_WITH_TIMEZONE -> instantOf(row.getObject(number, OffsetDateTime.class));
				default -> bytesOf(row.getString(number));
			};
		}
		catch (IOException ex) {
			throw new SQLException("A large object can't be read", ex);
		}
	}

	private static byte @Nullable [] instantOf(@Nullable OffsetDateTime time) {
		return (time != null) ? bytesOf(time.toInstant().toString()) : null;
	}

	private static byte @Nullable [] bytesOf(@Nullable String text) {
		return (text != null) ? text.getBytes(StandardCharsets.UTF_8) : null;
	}

	private static byte @Nullable [] hashOf(@Nullable Blob blob) throws IOException, SQLException {
		if (blob == null) {
			return null;
		}
		try (InputStream bytes = blob.getBinaryStream(); DigestOutputStream sink = sink()) {
			bytes.transferTo(sink);
			return sink.getMessageDigest().digest();
		}
	}

	private static byte @Nullable [] hashOf(@Nullable Reader text) throws IOException {
		if (text == null) {
			return null;
		}
		DigestOutputStream sink = sink();
		try (text; Writer writer = new OutputStreamWriter(sink, StandardCharsets.UTF_8)) {
			text.transferTo(writer);
		}
		return sink.getMessageDigest().digest();
	}

	private static DigestOutputStream sink() {
		return new DigestOutputStream(OutputStream.nullOutputStream(), sha256());
	}

	private static MessageDigest sha256() {
		try {
			return MessageDigest.getInstance("SHA-256");
		}
		catch (NoSuchAlgorithmException ex) {
			throw new IllegalStateException("Every JDK has SHA-256", ex);
		}
	}

}
