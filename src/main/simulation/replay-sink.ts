/**
 * Stands in for the recorder while a branch replays its parent. Captures the digest to compare with the recording, and
 * forwards blocks from the branch point on. Runs on the cluster thread.
 */
import type { LogBlock, LogSink } from "../../core/log-sink.ts";
import { sameBytes } from "../../shared/encoding/bytes.ts";
import { QuorateError } from "../../shared/errors.ts";
import type { ForkPoint } from "./cluster-protocol.ts";

export class ReplaySink implements LogSink {
	readonly #expected: ForkPoint["expected"];
	#replayedDigest: Uint8Array | null = null;
	#target: LogSink | null = null;

	constructor({ expected }: ForkPoint) {
		this.#expected = expected;
	}

	onBlock(block: LogBlock): void {
		if (block.complete && block.block === this.#expected?.block) this.#replayedDigest = block.digest.slice();
		this.#target?.onBlock(block);
	}

	/** @throws QuorateError `verify-differs` if the replay differs from the recording */
	check(): void {
		if (this.#expected === null) return;
		if (this.#replayedDigest !== null && sameBytes(this.#replayedDigest, this.#expected.digest)) return;
		throw new QuorateError("verify-differs", "The session cannot be continued: when repeated, its events differ", {
			kept: "The file was not changed.",
			advice:
				"It was saved by another version of Quorate. On the installed Quorate's command line, `quorate verify` shows the first difference.",
		});
	}

	/** Forwards later blocks to `target`, including the whole of the currently open block. */
	forwardTo(target: LogSink): void {
		this.#target = target;
	}
}
