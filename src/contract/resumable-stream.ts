/**
 * Carries a window's frames over a succession of WebSockets, each frame once and in order. Both ends count the frames
 * that they have received, and acknowledge them with that count, as a text message. The lab service begins every socket
 * with its count, and the page puts its own in the URL. Each end then sends the frames after the other's count. Pure.
 */

/** The query parameters of the socket's URL. `received` is absent until a socket of the stream has been open. */
export const streamParameters = { id: "stream", received: "received" } as const;

/** The lab service acknowledges at least this often, which shows the page that its socket works. */
export const heartbeatIntervalMs = 5_000;

/** RFC 6455, 7.4. `streamUnknown` is our own. */
export const closeCodes = {
	normal: 1000,
	goingAway: 1001,
	unsupportedData: 1003,
	policyViolation: 1008,
	tooBig: 1009,
	streamUnknown: 4000,
} as const;

/** Whether the other end has closed the socket on purpose, so that the stream cannot be resumed. */
export const isFinalClose = (code: number): boolean => Object.values<number>(closeCodes).includes(code);

const unacknowledgedFramesMax = 32;
/** Well below the backlog at which the lab service holds back statuses. */
const unacknowledgedBytesMax = 131_072;

/** The state of one end. */
export class ResumableStream {
	/** Frames that the other end has not acknowledged, oldest first. */
	readonly #kept: Uint8Array[] = [];
	#keptBytes = 0;
	#acknowledgedCount = 0;
	/** How many of the kept frames the current socket has taken. */
	#sentCount = 0;
	#receivedCount = 0;
	#owed = { frames: 0, bytes: 0 };

	get backlogBytes(): number {
		return this.#keptBytes;
	}

	get receivedCount(): number {
		return this.#receivedCount;
	}

	enqueue(frame: Uint8Array): void {
		this.#kept.push(frame);
		this.#keptBytes += frame.length;
	}

	/** The next frames for the current socket. */
	takeUnsent(countMax = Number.POSITIVE_INFINITY): readonly Uint8Array[] {
		const frames = this.#kept.slice(this.#sentCount, this.#sentCount + countMax);
		this.#sentCount += frames.length;
		return frames;
	}

	/** @returns whether an acknowledgement is due */
	countReceived(frame: Uint8Array): boolean {
		this.#receivedCount++;
		this.#owed = { frames: this.#owed.frames + 1, bytes: this.#owed.bytes + frame.length };
		return this.#owed.frames >= unacknowledgedFramesMax || this.#owed.bytes >= unacknowledgedBytesMax;
	}

	takeAcknowledgement(): string {
		this.#owed = { frames: 0, bytes: 0 };
		return String(this.#receivedCount);
	}

	/** @returns false, without a change, unless the text is a count that the other end can have reached */
	onAcknowledgement(text: string): boolean {
		const count = /^\d{1,15}$/.test(text) ? Number(text) - this.#acknowledgedCount : -1;
		if (count < 0 || count > this.#sentCount) return false;
		for (const frame of this.#kept.splice(0, count)) this.#keptBytes -= frame.length;
		this.#acknowledgedCount += count;
		this.#sentCount -= count;
		return true;
	}

	/** Continues on a new socket, after the frames that the other end has. @returns false as `onAcknowledgement` does */
	resume(acknowledgement: string): boolean {
		if (!this.onAcknowledgement(acknowledgement)) return false;
		this.#sentCount = 0;
		return true;
	}
}
