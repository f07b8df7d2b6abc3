/** A machine's end of the two streams of a process. A task of its own exchanges them, while the process computes. */
import type { NodeContext, Task } from "../../../core/node-api.ts";
import { Condition } from "../../common/condition.ts";
import {
	extendChecksum,
	type Home,
	holdUs,
	LineSplitter,
	pieceLength,
	processTimer,
	replyTimeoutUs,
	type SyncReply,
	type SyncRequest,
	syncMessage,
} from "./protocol.ts";

/** A silent process still shows the home this often that it runs, and so learns of `kill` and `move`. */
const heartbeatUs = 1_000_000;
/** A process waits while the home lacks more of its effects. */
const unsentLengthMax = 4 * pieceLength;

export class HomeLink {
	readonly #ctx: NodeContext;
	readonly #home: Home;
	readonly #isStillMine: () => Task<boolean>;
	readonly #changed: Condition;
	/** The effects that the home lacks. They end at `#writtenLength`. */
	#unsent = "";
	#writtenLength = 0;
	#acknowledgedLength = 0;
	/** Of the effects before `#unsent`. */
	#checksum = 0;
	readonly #splitter = new LineSplitter();
	readonly #unreadLines: string[] = [];
	#inputLength = 0;
	#isReading = false;
	#isCheckingJob = false;
	#isClosed = false;
	#partBytes: readonly number[] | null = null;
	isStalled = false;

	/** @param isStillMine reads the job's record */
	constructor(ctx: NodeContext, home: Home, isStillMine: () => Task<boolean>) {
		this.#ctx = ctx;
		this.#home = home;
		this.#isStillMine = isStillMine;
		this.#changed = new Condition(ctx);
	}

	/** The process has ended, or belongs to another machine. No method waits any more. */
	get isClosed(): boolean {
		return this.#isClosed;
	}

	/** Runs until the link is closed. @param onSynced runs after each try */
	*exchange(onSynced: () => Task): Task {
		const isDue = (): boolean => this.#isClosed || this.#unsent !== "" || this.#lacksInput || this.#partBytes !== null;
		for (;;) {
			yield* this.#changed.waitUntil(isDue, { durationUs: heartbeatUs, timer: processTimer });
			if (this.#isClosed) return;
			yield* this.#sync();
			this.#changed.notify();
			if (!this.#isClosed) yield* onSynced();
		}
	}

	*write(effects: readonly string[]): Task {
		if (effects.length === 0) return;
		const text = `${effects.join("\n")}\n`;
		this.#writtenLength += text.length;
		this.#unsent += text;
		this.#dropAcknowledged();
		this.#changed.notify();
		yield* this.#changed.waitUntil(() => this.#isClosed || this.#unsent.length <= unsentLengthMax);
	}

	/** After a mapper's last effect. A repeat has no new effects, so this tells the home where the output is now. */
	offerOutput(partBytes: readonly number[]): void {
		this.#partBytes = partBytes;
		this.#changed.notify();
	}

	/** @returns null if the link is closed */
	*readLine(): Task<string | null> {
		this.#isReading = true;
		this.#changed.notify();
		yield* this.#changed.waitUntil(() => this.#isClosed || this.#unreadLines.length > 0);
		this.#isReading = false;
		return this.#isClosed ? null : (this.#unreadLines.shift() as string);
	}

	/** Ends early if the process has got beyond this sleep on another machine. */
	sleep(durationUs: number): Task {
		const isOver = (): boolean => this.#isClosed || this.#writtenLength < this.#acknowledgedLength;
		return this.#changed.waitUntil(isOver, { durationUs, timer: processTimer });
	}

	/** Waits until the home has ended the process, and until the job's record is no longer being read. */
	waitUntilClosed(): Task {
		return this.#changed.waitUntil(() => this.#isClosed && !this.#isCheckingJob);
	}

	get #lacksInput(): boolean {
		return this.#isReading && this.#unreadLines.length === 0;
	}

	#dropAcknowledged(): void {
		const length = Math.max(0, this.#acknowledgedLength - (this.#writtenLength - this.#unsent.length));
		this.#checksum = extendChecksum(this.#checksum, this.#unsent.slice(0, length));
		this.#unsent = this.#unsent.slice(length);
	}

	*#sync(): Task {
		const { node, program, process } = this.#home;
		const isLastPiece = this.#unsent.length <= pieceLength;
		const isReading = this.#lacksInput && isLastPiece;
		const request: SyncRequest = {
			program,
			process,
			offset: this.#writtenLength - this.#unsent.length,
			text: this.#unsent.slice(0, pieceLength),
			checksum: this.#checksum,
			inputLength: this.#inputLength,
			activity: isReading ? "reads" : this.isStalled ? "stalled" : "runs",
			...(isLastPiece && this.#partBytes !== null && { partBytes: this.#partBytes }),
		};
		const options = { timeoutUs: replyTimeoutUs + (isReading ? holdUs : 0) };
		const result = yield* this.#ctx.call<SyncReply>(node, syncMessage, request, options);
		if (!result.ok) return this.#ctx.spawn(this.#checkJob());
		if (result.body === null) {
			this.#isClosed = true;
			return;
		}
		const { effectsLength, text, isContested } = result.body;
		this.#acknowledgedLength = effectsLength;
		this.#dropAcknowledged();
		this.#inputLength += text.length;
		this.#unreadLines.push(...this.#splitter.push(text));
		if (isContested) this.#ctx.spawn(this.#checkJob());
	}

	/** Beside the exchange, because the process does not need the store, which may be down. */
	*#checkJob(): Task {
		if (this.#isCheckingJob || this.#isClosed) return;
		this.#isCheckingJob = true;
		if (!(yield* this.#isStillMine())) this.#isClosed = true;
		this.#isCheckingJob = false;
		this.#changed.notify();
	}
}
