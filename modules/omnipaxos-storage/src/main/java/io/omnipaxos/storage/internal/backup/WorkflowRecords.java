package io.omnipaxos.storage.internal.backup;

import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

import io.omnipaxos.support.internal.shared.WorkflowRow;
import io.omnipaxos.support.internal.shared.WorkflowRow.Head;
import org.jspecify.annotations.Nullable;

/**
 * Rows of workflows in a backup: their number, and then the components of each in their
 * order. A flag tells whether a row has a step. The texts after that may be too long for
 * {@code writeUTF}, so they are UTF-8 behind their length, which is -1 for {@code null}.
 */
final class WorkflowRecords {

	private WorkflowRecords() {
	}

	static void write(List<WorkflowRow> rows, DataOutput out) throws IOException {
		out.writeInt(rows.size());
		for (WorkflowRow row : rows) {
			Head head = row.head();
			out.writeUTF(head.id());
			out.writeUTF(head.method());
			out.writeUTF(head.state());
			out.writeLong(head.started());
			out.writeLong(head.revision());
			out.writeUTF(head.line());
			out.writeLong(head.place());
			out.writeInt(head.length());
			out.writeBoolean(row.step() != null);
			if (row.step() != null) {
				out.writeUTF(row.step());
			}
			writeText(row.argument(), out);
			writeText(row.outcome(), out);
			writeText(row.steps(), out);
			writeText(row.data(), out);
		}
	}

	private static void writeText(@Nullable String text, DataOutput out) throws IOException {
		byte[] bytes = (text != null) ? text.getBytes(StandardCharsets.UTF_8) : new byte[0];
		out.writeInt((text != null) ? bytes.length : -1);
		out.write(bytes);
	}

	static List<WorkflowRow> read(DataInput in) throws IOException {
		List<WorkflowRow> rows = new ArrayList<>();
		for (int left = in.readInt(); left > 0; left--) {
			Head head = new Head(in.readUTF(), in.readUTF(), in.readUTF(), in.readLong(), in.readLong(), in.readUTF(),
					in.readLong(), in.readInt());
			rows.add(new WorkflowRow(head, in.readBoolean() ? in.readUTF() : null, readText(in), readText(in),
					readText(in), Objects.requireNonNull(readText(in))));
		}
		return rows;
	}

	private static @Nullable String readText(DataInput in) throws IOException {
		int length = in.readInt();
		if (length < 0) {
			return null;
		}
		byte[] bytes = new byte[length];
		in.readFully(bytes);
		return new String(bytes, StandardCharsets.UTF_8);
	}

}
