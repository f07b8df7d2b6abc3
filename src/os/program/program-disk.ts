/** A program's disk: one file for each key on the node's first drive. Values are JSON texts. */
import type { DiskResult, Drive, NodeContext, Task } from "../../core/node-api.ts";
import { formatStopReason } from "../../shared/events/recorded-texts.ts";
import { programPathPrefix } from "../../shared/program/disk-path.ts";
import { type Backlog, itemBytesWith } from "./backlog.ts";
import { type GuestPort, timerName } from "./guest-port.ts";
import { shorten } from "./program-log.ts";
import type { DiskEffect } from "./protocol.ts";

/** Read errors are transient. */
const readAttemptsMax = 10;
const keyLengthMax = 1_000;

function* read(drive: Drive, path: string): Task<DiskResult<unknown>> {
	let result = yield* drive.get(path);
	for (let attempt = 1; attempt < readAttemptsMax && !result.ok && result.error === "readError"; attempt++)
		result = yield* drive.get(path);
	return !result.ok && (result.error === "notFound" || result.error === "corrupt")
		? { ok: true, value: undefined }
		: result;
}

function* perform(ctx: NodeContext, drive: Drive, effect: DiskEffect): Task<DiskResult<unknown>> {
	switch (effect[0]) {
		case "get":
			return yield* read(drive, programPathPrefix + effect[2]);
		case "put":
			return yield* drive.put(programPathPrefix + effect[2], effect[3]);
		case "remove":
			return yield* drive.remove(programPathPrefix + effect[2]);
		case "sync":
			return yield* drive.sync();
		case "keys":
			// Listing takes no time, but its result needs a step of its own.
			yield* ctx.sleep(100, timerName);
			return { ok: true, value: drive.list(programPathPrefix).map((path) => path.slice(programPathPrefix.length)) };
	}
}

export class ProgramDisk {
	readonly #ctx: NodeContext;
	readonly #guest: GuestPort;
	readonly #backlog: Backlog;
	/** The files that are counted in the backlog, as of this generation of the drive. */
	#paths = new Set<string>();
	#generation = 0;

	constructor(ctx: NodeContext, guest: GuestPort, backlog: Backlog) {
		this.#ctx = ctx;
		this.#guest = guest;
		this.#backlog = backlog;
	}

	/** Counts the stored keys at the node's start, and again after a wipe. */
	countKeys(): void {
		const [drive] = this.#ctx.drives;
		if (drive === undefined || drive.generation === this.#generation) return;
		this.#generation = drive.generation;
		this.#paths = new Set(drive.list(programPathPrefix));
		this.#backlog.clear("unsyncedWrites");
		this.#backlog.clear("keys");
		for (const path of this.#paths) this.#backlog.add("keys", itemBytesWith(path));
	}

	*run(effect: DiskEffect): Task {
		const guest = this.#guest;
		const { cause } = guest;
		const [kind, id, key = "", json = ""] = effect;
		const drive =
			this.#ctx.drives[0] ?? guest.fail({ message: "this node has no disk, because the lab gives it drives: 0" });
		if (key !== shorten(key, keyLengthMax))
			guest.fail({ message: `a key on the disk is a well-formed text of at most ${keyLengthMax} characters` });
		const pendingBytes = itemBytesWith(key) + itemBytesWith(json);
		this.countKeys();
		this.#backlog.add("diskOperations", pendingBytes);
		const result = yield* perform(this.#ctx, drive, effect);
		// Like the built-in services, stop the node when its disk is full or broken. This is no program error.
		if (!result.ok)
			throw new Error(
				formatStopReason({ code: "diskError", subject: `program: disk.${kind} failed`, error: result.error }),
			);
		this.#backlog.remove("diskOperations", pendingBytes);
		guest.cause = cause;
		this.countKeys();
		if (kind === "sync") this.#backlog.clear("unsyncedWrites");
		else if (kind === "put" || kind === "remove") this.#countWrite(kind, programPathPrefix + key, json.length);
		guest.step(result.value === undefined ? ["result", id] : ["result", id, result.value], cause);
	}

	/** The kernel retains each write until the next sync, to decide its fate at a crash. */
	#countWrite(kind: "put" | "remove", path: string, valueLength: number): void {
		const keyBytes = itemBytesWith(path);
		if (kind === "remove" && this.#paths.delete(path)) this.#backlog.remove("keys", keyBytes);
		if (kind === "put" && !this.#paths.has(path)) {
			this.#paths.add(path);
			this.#backlog.add("keys", keyBytes);
		}
		this.#backlog.add("unsyncedWrites", keyBytes + valueLength);
	}
}
