/** The home's end of the two streams of one Python process; see jobs/python/protocol.ts. */
import type { NodeContext, Task } from "../../../../core/node-api.ts";
import { Condition } from "../../../common/condition.ts";
import {
	extendChecksum,
	holdUs,
	type JournaledReply,
	LineSplitter,
	pieceLength,
	processTimer,
	type SyncReply,
	type SyncRequest,
	toAsciiJson,
} from "../../../jobs/python/protocol.ts";
import type { StartInfo } from "../../../jobs/python/system-calls.ts";

export class ProcessStreams {
	readonly #ctx: NodeContext;
	readonly #changed: Condition;
	/** Each line with its position. One growing text would be copied for each reply. */
	#journal: { readonly offset: number; readonly line: string }[] = [];
	#journalLength = 0;
	readonly #splitter = new LineSplitter();
	#effectsLength = 0;
	#checksum = 0;
	/** The machine that has synced last. */
	#machine: string | null = null;
	/** The machine from which the user has moved the process away. */
	#leftMachine: string | null = null;
	#hasEnded = false;

	constructor(ctx: NodeContext) {
		this.#ctx = ctx;
		this.#changed = new Condition(ctx);
	}

	get hasEnded(): boolean {
		return this.#hasEnded;
	}

	/** The memory that it takes. */
	get journalLength(): number {
		return this.#journalLength;
	}

	/** The times are the home's, so they do not depend on the machine that runs the process. */
	append(value: readonly ["start", StartInfo] | JournaledReply): void {
		if (this.#hasEnded) return;
		const line = `${toAsciiJson([this.#ctx.monoUs(), this.#ctx.wallUs(), value])}\n`;
		this.#journal.push({ offset: this.#journalLength, line });
		this.#journalLength += line.length;
		this.#changed.notify();
	}

	end(): void {
		this.#hasEnded = true;
		this.#journal = [];
		this.#journalLength = 0;
		this.#changed.notify();
	}

	noteMoveFrom(machine: string): void {
		this.#leftMachine = machine;
		this.#changed.notify();
	}

	/** @returns the effects that are new, or null if a repeat of the process has had other effects than the first run */
	receive({ offset, text, checksum }: SyncRequest): readonly string[] | null {
		if (offset > this.#effectsLength || (offset === this.#effectsLength && checksum !== this.#checksum)) return null;
		const added = text.slice(this.#effectsLength - offset);
		this.#effectsLength += added.length;
		this.#checksum = extendChecksum(this.#checksum, added);
		return this.#splitter.push(added);
	}

	/** Holds a request for input until there is some. */
	*reply({ inputLength, activity }: SyncRequest, machine: string): Task<SyncReply> {
		const isSecondMachine = this.#machine !== null && this.#machine !== machine;
		this.#machine = machine;
		if (isSecondMachine) this.#leftMachine = null;
		const leftBefore = this.#leftMachine;
		const hasNews = (): boolean =>
			this.#hasEnded || this.#journalLength > inputLength || this.#leftMachine !== leftBefore;
		if (activity === "reads") yield* this.#changed.waitUntil(hasNews, { durationUs: holdUs, timer: processTimer });
		if (this.#hasEnded) return null;
		const isContested = isSecondMachine || this.#leftMachine === machine;
		return { effectsLength: this.#effectsLength, text: this.#readJournal(inputLength), isContested };
	}

	#readJournal(from: number): string {
		let text = "";
		const first = this.#journal.findLastIndex(({ offset }) => offset <= from);
		for (let index = first; text.length < pieceLength; index++) {
			const entry = this.#journal[index];
			if (entry === undefined) break;
			const start = Math.max(0, from - entry.offset);
			text += entry.line.slice(start, start + pieceLength - text.length);
		}
		return text;
	}
}
