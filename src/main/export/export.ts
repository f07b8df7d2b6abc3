/**
 * Exports a session in the formats of other tools. Event formats are streamed in constant memory. Drawings and the
 * report are built in memory from a bounded part of the log.
 */

import type { Explanation } from "../../shared/batch/explanation.ts";
import type { ExportFormat } from "../../shared/session/export-formats.ts";
import type { ByteSink } from "../files/output-file.ts";
import { type DrawingOptions, timelineFile, topologyFile } from "./drawings.ts";
import { csvText, excelBytes } from "./formats/csv.ts";
import { jsonlText } from "./formats/jsonl.ts";
import { otlpText } from "./formats/otlp.ts";
import { pcapngBytes } from "./formats/pcapng.ts";
import { shivizText } from "./formats/shiviz.ts";
import { traceText } from "./formats/trace.ts";
import { reportPage } from "./report/report.ts";
import type { ExportFilter, ExportSource, Piece } from "./source.ts";
import { wellFormedSource } from "./well-formed.ts";

export { type ExportFormat, exportFormats } from "../../shared/session/export-formats.ts";
export type { DrawingOptions } from "./drawings.ts";
export type { ExportFilter, ExportSource } from "./source.ts";

type FormatWriter = (
	source: ExportSource,
	filter: ExportFilter,
	drawing: DrawingOptions,
	explanation: Explanation | null,
) => Iterable<Piece> | AsyncIterable<Piece>;

const formatWriters: { readonly [F in ExportFormat]: FormatWriter } = {
	jsonl: jsonlText,
	csv: csvText,
	"csv-excel": excelBytes,
	shiviz: shivizText,
	trace: traceText,
	otlp: otlpText,
	pcapng: pcapngBytes,
	"svg-topology": topologyFile,
	"svg-timeline": timelineFile,
	html: reportPage,
};

const chunkBytesMax = 65_536;

/** Coalesces small pieces into chunks of about `chunkBytesMax`. */
class ChunkBuffer {
	#text = "";
	#parts: Uint8Array[] = [];
	#byteCount = 0;

	get isFull(): boolean {
		return this.#text.length + this.#byteCount >= chunkBytesMax;
	}

	add(piece: Piece): void {
		if (typeof piece === "string") {
			this.#text += piece;
			return;
		}
		this.#encodeText();
		this.#parts.push(piece);
		this.#byteCount += piece.length;
	}

	take(): Uint8Array {
		this.#encodeText();
		const parts = this.#parts;
		this.#parts = [];
		this.#byteCount = 0;
		return parts.length === 1 ? (parts[0] as Uint8Array) : Buffer.concat(parts);
	}

	#encodeText(): void {
		if (this.#text === "") return;
		const bytes = Buffer.from(this.#text, "utf8");
		this.#text = "";
		this.#parts.push(bytes);
		this.#byteCount += bytes.length;
	}
}

export interface ExportOptions {
	readonly filter?: ExportFilter;
	readonly drawing?: DrawingOptions;
	/** For the report. */
	readonly explanation?: Explanation | null;
}

/** @throws QuorateError `session-damaged` if the log is unreadable; output that was already written remains */
export async function exportSession(
	rawSource: ExportSource,
	format: ExportFormat,
	sink: ByteSink,
	options: ExportOptions = {},
): Promise<void> {
	const { filter = {}, drawing = {}, explanation = null } = options;
	const source = wellFormedSource(rawSource);
	const chunks = new ChunkBuffer();
	const flush = async (): Promise<void> => {
		const chunk = chunks.take();
		if (chunk.length > 0) await sink.write(chunk);
	};
	const pieces = formatWriters[format](source, filter, drawing, explanation);
	// `for await` costs a microtask per piece, and most formats are synchronous.
	if (Symbol.iterator in pieces) {
		for (const piece of pieces) {
			if (piece.length === 0) await sink.onYield?.();
			else chunks.add(piece);
			if (chunks.isFull) await flush();
		}
	} else {
		for await (const piece of pieces) {
			if (piece.length === 0) await sink.onYield?.();
			else chunks.add(piece);
			if (chunks.isFull) await flush();
		}
	}
	await flush();
}
