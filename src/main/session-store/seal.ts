/**
 * Integrity hashes of a session. Every significant row is hashed into a chain, and each commit updates the seal, a hash
 * over all chains, so any alteration is detected. This guards against corruption, not forgery: anyone who can write the
 * file can recompute the seal. Forgery is detected by re-running the session.
 */
import { createHash, type Hash } from "node:crypto";

/** Hashes typed fields unambiguously by prefixing each with its type and length. */
export class SealHash {
	readonly #hash: Hash = createHash("sha256");
	readonly #scratch = new DataView(new ArrayBuffer(9));

	/** @param purpose a domain separator, so that one kind of row cannot pass for another */
	constructor(purpose: string) {
		this.text(purpose);
	}

	/** @param value a safe integer */
	integer(value: number): this {
		this.#field(1, value);
		return this;
	}

	text(value: string): this {
		const bytes = Buffer.from(value, "utf8");
		this.#field(2, bytes.length);
		this.#hash.update(bytes);
		return this;
	}

	bytes(value: Uint8Array): this {
		this.#field(3, value.length);
		this.#hash.update(value);
		return this;
	}

	/** Finalises the hash and returns its 32 bytes. */
	value(): Uint8Array {
		return new Uint8Array(this.#hash.digest());
	}

	#field(kind: number, value: number): void {
		this.#scratch.setUint8(0, kind);
		this.#scratch.setBigInt64(1, BigInt(value), true);
		this.#hash.update(new Uint8Array(this.#scratch.buffer));
	}
}

/** The root of all of a run's chains. */
export function computeRootSeal({
	header,
	lab,
	plan,
}: {
	readonly header: string;
	readonly lab: string;
	readonly plan: string;
}): Uint8Array {
	return new SealHash("quorate root 1").text(header).text(lab).text(plan).value();
}

export interface SealedPart {
	readonly firstOffset: number;
	readonly storedCount: number;
	readonly rawBytes: number;
	readonly checksum: Uint8Array;
}

export interface SealedBlock {
	readonly block: number;
	readonly eventCount: number;
	readonly storedCount: number;
	readonly fromUs: number;
	readonly untilUs: number;
	readonly digest: Uint8Array;
	readonly parts: readonly SealedPart[];
}

/** Next link in a branch's block chain. */
export function computeBlockSeal(previous: Uint8Array, branch: number, row: SealedBlock): Uint8Array {
	const hash = new SealHash("quorate block 1")
		.bytes(previous)
		.integer(branch)
		.integer(row.block)
		.integer(row.eventCount)
		.integer(row.storedCount);
	hash.integer(row.fromUs).integer(row.untilUs).bytes(row.digest).integer(row.parts.length);
	for (const part of row.parts)
		hash.integer(part.firstOffset).integer(part.storedCount).integer(part.rawBytes).bytes(part.checksum);
	return hash.value();
}

export interface SealedCommand {
	readonly sequence: number;
	readonly atUs: number;
	readonly origin: string;
	readonly line: string;
}

/** Next link in a branch's command chain. */
export function computeCommandSeal(previous: Uint8Array, branch: number, row: SealedCommand): Uint8Array {
	return new SealHash("quorate command 1")
		.bytes(previous)
		.integer(branch)
		.integer(row.sequence)
		.integer(row.atUs)
		.text(row.origin)
		.text(row.line)
		.value();
}

/** A row of the `branches` table. */
export interface BranchRow {
	readonly branch: number;
	readonly parent: number;
	readonly forkIndex: number;
	readonly forkUs: number;
	readonly name: string;
	readonly eventCount: number;
	readonly untilUs: number;
	readonly digest: Uint8Array;
	/** 0 or 1. */
	readonly finished: number;
	/** Check results, as JSON. */
	readonly verdicts: string;
	readonly blockCount: number;
	readonly blockSeal: Uint8Array;
	readonly commandCount: number;
	readonly commandSeal: Uint8Array;
}

export interface SealedRun {
	readonly root: Uint8Array;
	readonly branches: readonly BranchRow[];
}

/** The seal of the whole file. Format 1 has one run. */
export function computeSessionSeal(
	runs: readonly SealedRun[],
	annotations: Uint8Array,
	formatVersion: number,
): Uint8Array {
	const hash = new SealHash(`quorate session ${formatVersion}`);
	if (formatVersion > 1) hash.integer(runs.length);
	for (const { root, branches } of runs) {
		hash.bytes(root).integer(branches.length);
		for (const row of branches) {
			hash.integer(row.branch).integer(row.parent).integer(row.forkIndex).integer(row.forkUs).text(row.name);
			hash.integer(row.eventCount).integer(row.untilUs).bytes(row.digest).integer(row.finished).text(row.verdicts);
			hash.integer(row.blockCount).bytes(row.blockSeal).integer(row.commandCount).bytes(row.commandSeal);
		}
	}
	return hash.bytes(annotations).value();
}
