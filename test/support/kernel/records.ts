/** Builds event logs record by record, for testing observers and folds. */

import { encode, type PlainValue } from "../../../src/shared/codec.ts";
import { fullRange } from "../../../src/shared/encoding/byte-range.ts";
import { layoutOf, RecordBuffer, recordLengthWord, writeUs } from "../../../src/shared/events/event-record.ts";
import { type EventFields, type EventKind, eventSchema } from "../../../src/shared/events/event-schema.ts";

export class LogBuilder {
	readonly buffer = new RecordBuffer();
	readonly starts: number[] = [];

	/** Appends an event and returns its index. Enum fields are given by name; omitted fields are 0. */
	add<K extends EventKind>(
		kind: K,
		at: { readonly atUs: number; readonly node?: number },
		fields: { readonly [field in EventFields<K>]?: number | string } = {},
		body: PlainValue = null,
	): number {
		const layout = layoutOf(kind);
		const bytes = eventSchema[kind].body === "none" ? undefined : fullRange(encode(body));
		const start = this.buffer.begin(layout, at.atUs, at.node ?? -1, 0, bytes);
		const values = fields as { readonly [field: string]: number | string | undefined };
		for (const { name, type, offset } of layout.fields) {
			const value = values[name] ?? 0;
			const number = typeof value === "number" ? value : (type as readonly string[]).indexOf(value);
			if (type === "us") writeUs(this.buffer.words, start + offset, number);
			else this.buffer.words[start + offset] = number;
		}
		this.starts.push(start);
		return this.starts.length - 1;
	}

	/** Passes the events to an observer, respecting its `kindIds` as `EventLog` does. */
	feed(observer: {
		readonly kindIds?: ReadonlySet<number>;
		onEvent(words: Int32Array, start: number, index: number): void;
	}): void {
		for (const [index, start] of this.starts.entries()) {
			const { words } = this.buffer;
			if (observer.kindIds === undefined || observer.kindIds.has(words[start] as number))
				observer.onEvent(words, start, index);
		}
	}

	/** Total length of all records in 32-bit words. */
	get wordCount(): number {
		return this.starts.reduce((sum, start) => sum + (this.buffer.words[start + recordLengthWord] as number), 0);
	}
}
