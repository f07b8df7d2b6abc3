/**
 * Read-only access to sessions. A file is checked when it is opened, and its records again when they are read. Memory does not grow
 * with the file size.
 *
 * Thread: any except the one that serves the window.
 */

import { statSync } from "node:fs";
import { blockEvents } from "../../core/log-sink.ts";
import { sameBytes } from "../../shared/bytes.ts";
import type { JsonValue } from "../../shared/canonical-json.ts";
import { QuorateError } from "../../shared/errors.ts";
import { readUs, recordAtWord } from "../../shared/event-record.ts";
import type { Plan } from "../../shared/plan.ts";
import { programMessageIndex } from "../../shared/projection/program-messages.ts";
import {
	type DamagedPart,
	guideFile,
	type RecordedCommand,
	type SessionAnswer,
	type SessionBranch,
	type SessionDamage,
	type SessionFieldKey,
	type SessionHead,
	type SessionHeader,
	type SessionNote,
} from "../../shared/session.ts";
import { answerRow, fieldValue, labFilePaths, labFileRow, noteRow } from "./annotations.ts";
import { unpack } from "./compression.ts";
import { copyRun } from "./copy-run.ts";
import { type Database, translateError } from "./database.ts";
import { type CheckDepth, type CheckedBranch, type CheckedSession, checkAppended, checkSession } from "./integrity-check.ts";
import { checkedPath } from "./path.ts";
import { incompleteError, type MissingData, openReadable, type ReadableFile } from "./readable-file.ts";
import { recordLength } from "./record-check.ts";
import { type BlockRow, blockRow, commandRow, partRecords, storedBranch } from "./rows.ts";
import { sha256 } from "./seal.ts";
import { readVerdicts } from "./session-json.ts";
import { BranchMessageTypes, type StoredEvent } from "./stored-event.ts";

export type { StoredEvent };

export interface StoredBlock {
	readonly block: number;
	readonly firstIndex: number;
	readonly eventCount: number;
	/** Value of the digest chain after this block. */
	readonly digest: Uint8Array;
	readonly fromUs: number;
	readonly untilUs: number;
}

/** Bounds are inclusive and optional. */
export interface EventQuery {
	readonly branch?: number;
	readonly fromIndex?: number;
	readonly toIndex?: number;
	readonly fromUs?: number;
	readonly toUs?: number;
}

export interface OpenOptions {
	/** `refuse` (default) throws for a damaged file. `prefix` opens its intact prefix; see `damage`. */
	readonly damaged?: "refuse" | "prefix";
	readonly depth?: CheckDepth;
	/** Index of the run in the file; 0 by default. */
	readonly run?: number;
}

interface BranchView extends SessionBranch {
	readonly checked: CheckedBranch;
	/** Number of readable events. */
	readonly readable: number;
}

export class Session {
	readonly path: string;
	readonly header: SessionHeader;
	readonly plan: Plan;
	readonly planText: string;
	readonly labText: string;
	/** Null unless a damaged file was opened with `prefix`. */
	readonly damage: SessionDamage | null;
	/** `damage` as a user-facing error. */
	readonly problem: QuorateError | null;
	/** Root of the hash chains: a hash of header, lab and plan. */
	readonly root: Uint8Array;
	/** The root of every run in the file. */
	readonly roots: readonly Uint8Array[];
	/** Index of this run in the file. */
	readonly run: number;
	/** Paths of header and plan fields that only a newer version knows. They are preserved in the file. */
	readonly unknownFields: readonly string[];
	readonly #database: Database;
	readonly #branches: ReadonlyMap<number, BranchView>;
	readonly #file: ReadableFile;
	readonly #checked: CheckedSession;
	/** By branch; null for a lab without programs. */
	readonly #messageTypes: Map<number, BranchMessageTypes> | null;

	/** Use `openSession`. */
	constructor(path: string, checked: CheckedSession, file: ReadableFile, previous?: Session) {
		this.path = path;
		this.header = checked.header;
		this.plan = checked.plan;
		this.planText = checked.planText;
		this.labText = checked.labText;
		this.root = checked.root;
		this.run = checked.run;
		this.roots = checked.roots;
		this.unknownFields = checked.unknownFields;
		this.#database = file.database;
		this.#file = file;
		this.#checked = checked;
		this.#messageTypes = previous !== undefined ? previous.#messageTypes : programMessageIndex(checked.plan) < 0 ? null : new Map();
		const isIntact = checked.reasons.length === 0;
		const views = [...checked.branches.values()].map((branch) => createBranchView(branch, isIntact)).filter((view) => view !== undefined);
		this.#branches = new Map(views.map((view) => [view.branch, view]));
		const reasons = [...(file.missingData === null ? [] : [file.missingData.reason]), ...checked.reasons];
		const parts = new Set<DamagedPart>([...(file.missingData === null ? [] : (["end"] as const)), ...checked.damaged]);
		this.damage = reasons.length === 0 ? null : { reasons, parts, readableEvents: new Map(views.map((view) => [view.branch, view.readable])) };
		this.problem = this.damage === null ? null : createDamageError(path, this.damage, file.missingData);
	}

	get branches(): readonly SessionBranch[] {
		return [...this.#branches.values()].map(({ branch, parent, forkIndex, forkUs, name, head }) => ({ branch, parent, forkIndex, forkUs, name, head }));
	}

	get runCount(): number {
		return this.roots.length;
	}

	head(branch = 0): SessionHead {
		return this.#branch(branch).head;
	}

	/** All commands of the branch in order, including those inherited from its parent. */
	*commands(branch = 0): Generator<RecordedCommand> {
		let afterSequence = -1;
		for (let i = 0; i < this.#branch(branch).checked.intactCommands; i++) {
			const row = this.#read(() => commandRow(this.#database, storedBranch(this.run, branch), afterSequence));
			if (typeof row !== "object") throw this.#damagedError(row ?? "a command is missing");
			afterSequence = row.sequence;
			yield { sequence: row.sequence, atUs: row.atUs, origin: row.origin, line: row.line };
		}
	}

	notes(): Generator<SessionNote> {
		return this.#annotationRows(noteRow);
	}

	/** Answers to the lab guide's questions. Format 1 stores them as notes. */
	answers(): Generator<SessionAnswer> {
		return this.#annotationRows(answerRow);
	}

	/**
	 * The lab's guide at the time of recording.
	 * @returns undefined for a format 1 session or a lab without a guide
	 */
	guide(): string | undefined {
		const content = this.labFile(guideFile);
		return content === undefined ? undefined : new TextDecoder().decode(content);
	}

	/** A file of the lab's folder at the time of recording. */
	labFile(path: string): Uint8Array | undefined {
		if (!this.#hasAnnotations) return undefined;
		const file = this.#read(() => labFileRow(this.#database, this.run, path));
		if (typeof file === "string") throw this.#damagedError(file);
		return file?.content;
	}

	/** Sorted paths of the stored lab files. */
	labFilePaths(): readonly string[] {
		return this.#hasAnnotations ? this.#read(() => labFilePaths(this.#database, this.run)) : [];
	}

	field(field: SessionFieldKey): JsonValue | undefined {
		return this.#hasAnnotations ? this.#read(() => fieldValue(this.#database, this.run, field)) : undefined;
	}

	/** Reads a field even from a damaged file, where it may have been tampered with. Callers must tell the user so. */
	unsealedField(field: SessionFieldKey): JsonValue | undefined {
		return this.#checked.formatVersion === 1 ? undefined : this.#read(() => fieldValue(this.#database, this.run, field));
	}

	/** Whether lab files and fields (format 2) are available. Only the seal authenticates them, so the file must be intact. */
	get #hasAnnotations(): boolean {
		return this.damage === null && this.#checked.formatVersion > 1;
	}

	*#annotationRows<Annotation extends { readonly id: number }>(
		rowAfter: (database: Database, run: number, after: number) => Annotation | string | undefined,
	): Generator<Annotation> {
		if (this.damage !== null) return; // only the seal authenticates them
		for (let afterId = 0; ; ) {
			const row = this.#read(() => rowAfter(this.#database, this.run, afterId));
			if (row === undefined) return;
			if (typeof row === "string") throw this.#damagedError(row);
			afterId = row.id;
			yield row;
		}
	}

	/** Block metadata, starting at the block that contains event `fromIndex`. */
	*blocks({ branch = 0, fromIndex = 0 }: { readonly branch?: number; readonly fromIndex?: number } = {}): Generator<StoredBlock> {
		const { readable } = this.#branch(branch);
		for (let block = Math.floor(fromIndex / blockEvents); block * blockEvents < readable; block++) {
			const { row } = this.#block(branch, block);
			const { eventCount, digest, fromUs, untilUs } = row;
			yield { block, firstIndex: block * blockEvents, eventCount, digest, fromUs, untilUs };
		}
	}

	/**
	 * Stored events in order. Blocks outside the bounds are not read.
	 * @throws QuorateError `session-damaged` if records fail their check
	 */
	events(query: EventQuery = {}): Generator<StoredEvent> {
		if (this.#messageTypes === null) return this.#records(query);
		const { branch = 0 } = query;
		const types = this.#messageTypes.get(branch) ?? new BranchMessageTypes(this.plan);
		this.#messageTypes.set(branch, types);
		return types.annotate(this.#records(query), (fromIndex, toIndex) => this.#records({ branch, fromIndex, toIndex }));
	}

	*#records(query: EventQuery): Generator<StoredEvent> {
		const { branch = 0, fromUs = 0, toUs = Number.POSITIVE_INFINITY } = query;
		const { readable } = this.#branch(branch);
		const fromIndex = Math.max(query.fromIndex ?? 0, fromUs > 0 ? this.#findBlockByTime(branch, readable, fromUs) * blockEvents : 0);
		const toIndex = Math.min(query.toIndex ?? readable - 1, readable - 1);
		for (let block = Math.floor(fromIndex / blockEvents); block * blockEvents <= toIndex; block++) {
			const { ownerBranch, row } = this.#block(branch, block);
			if (row.fromUs > toUs) return;
			for (const part of row.parts.keys()) {
				for (const event of this.#partEvents(ownerBranch, row, part)) {
					if (event.index < fromIndex) continue;
					if (event.index > toIndex) return;
					const atUs = readUs(event.words, event.start + recordAtWord);
					if (atUs > toUs) return;
					if (atUs >= fromUs) yield event;
				}
			}
		}
	}

	/**
	 * Returns a session that includes newly committed data, checking only that data. It replaces this one, whose open iterators remain
	 * valid.
	 * @returns null if the file must be reopened; the caller must then close this session
	 */
	refresh(): Session | null {
		try {
			if (this.damage !== null || !this.#file.isCurrent()) return null;
			const checked = this.#read(() => checkAppended(this.#database, this.#checked));
			return checked === undefined ? null : new Session(this.path, checked, this.#file, this);
		} catch {
			return null; // reopening will report the error
		}
	}

	/** Copies this run into another session that is open for writing. */
	copyInto(database: Database, run: number): void {
		this.#read(() => copyRun({ database: this.#database, run: this.run, formatVersion: this.#checked.formatVersion }, { database, run }));
	}

	close(): void {
		this.#file.close();
	}

	*#partEvents(ownerBranch: number, row: BlockRow, part: number): Generator<StoredEvent> {
		const { words, firstOffset, storedCount, eventCount } = this.#partWords(ownerBranch, row, part);
		const prefixed = this.header.detail !== "full";
		let position = 0;
		let offset = firstOffset - 1;
		for (let i = 0; i < storedCount; i++) {
			const next = prefixed ? words[position++] : offset + 1;
			const length = recordLength(words, position);
			if (next === undefined || next <= offset || next >= eventCount || length === 0) throw this.#damagedError(`the records of block ${row.block} are invalid`);
			offset = next;
			yield { index: row.block * blockEvents + offset, words, start: position };
			position += length;
		}
		if (position !== words.length) throw this.#damagedError(`block ${row.block} has more data than its records`);
	}

	#partWords(ownerBranch: number, { block, eventCount }: BlockRow, part: number): UnpackedPart {
		const storedBranchId = storedBranch(this.run, ownerBranch);
		const { row, records } = this.#read(() => ({
			// The last block may have been rewritten with more events since its row was read.
			row: blockRow(this.#database, storedBranchId, block),
			records: partRecords(this.#database, storedBranchId, block, part),
		}));
		const sealedPart = typeof row === "object" && row.eventCount >= eventCount ? row.parts[part] : undefined;
		if (typeof row !== "object" || sealedPart === undefined || records === undefined || !sameBytes(sha256(records), sealedPart.checksum))
			throw this.#damagedError(`the records of block ${block} do not match their checksum`);
		const words = unpack(records, sealedPart.rawBytes);
		if (words === undefined) throw this.#damagedError(`the records of block ${block} cannot be unpacked`);
		return { words, firstOffset: sealedPart.firstOffset, storedCount: sealedPart.storedCount, eventCount: row.eventCount };
	}

	/** Resolves a block of a branch to the ancestor that stores it. */
	#block(branch: number, block: number): { readonly ownerBranch: number; readonly row: BlockRow } {
		let view = this.#branch(branch);
		while (block < view.checked.firstBlock) view = this.#branch(view.parent);
		const { lastBlock } = view.checked;
		if (lastBlock?.block === block) return { ownerBranch: view.branch, row: lastBlock };
		const row = this.#read(() => blockRow(this.#database, storedBranch(this.run, view.branch), block));
		if (typeof row !== "object") throw this.#damagedError(row ?? `block ${block} is missing`);
		return { ownerBranch: view.branch, row };
	}

	/** Binary search for the first block that ends at or after `atUs`. */
	#findBlockByTime(branch: number, readable: number, atUs: number): number {
		let low = 0;
		let high = Math.ceil(readable / blockEvents);
		while (low < high) {
			const middle = Math.floor((low + high) / 2);
			if (this.#block(branch, middle).row.untilUs < atUs) low = middle + 1;
			else high = middle;
		}
		return low;
	}

	#branch(branch: number): BranchView {
		const view = this.#branches.get(branch);
		if (view === undefined) throw new QuorateError("usage", `Branch ${branch} of ${this.path} cannot be read`);
		return view;
	}

	/** Reads one consistent snapshot. The writer can commit between calls. */
	#read<Value>(action: () => Value): Value {
		try {
			return this.#database.inReadTransaction(action);
		} catch (error) {
			throw translateError(error, this.path);
		}
	}

	#damagedError(reason: string): QuorateError {
		return new QuorateError("session-damaged", `${this.path} is damaged: ${reason}`, { kept: "The file was not changed." });
	}
}

interface UnpackedPart {
	readonly words: Int32Array;
	readonly firstOffset: number;
	readonly storedCount: number;
	/** Current event count of the part's block. */
	readonly eventCount: number;
}

/** @returns undefined if no part of the branch can be trusted */
function createBranchView(checked: CheckedBranch, isIntact: boolean): BranchView | undefined {
	const { row, firstBlock, intactBlocks, lastBlock } = checked;
	const { branch, parent, forkIndex, forkUs } = row;
	if (isIntact) {
		const verdicts = readVerdicts(row.verdicts);
		if (verdicts instanceof QuorateError) throw verdicts;
		const head = { eventCount: row.eventCount, untilUs: row.untilUs, digest: row.digest, finished: row.finished === 1, verdicts };
		return { branch, parent, forkIndex, forkUs, name: row.name, head, checked, readable: row.eventCount };
	}
	// Only a branch's own blocks authenticate its fork point.
	if (lastBlock === undefined) return branch === 0 ? createPrefixView(checked, 0) : undefined;
	return createPrefixView(checked, (firstBlock + intactBlocks - 1) * blockEvents + lastBlock.eventCount);
}

/** View of a branch in a damaged file: the events with intact links, without the unverifiable head data. */
function createPrefixView(checked: CheckedBranch, readable: number): BranchView {
	const { branch, parent, forkIndex, forkUs } = checked.row;
	const digest = checked.lastBlock?.digest ?? new Uint8Array(32);
	const head = { eventCount: readable, untilUs: checked.lastBlock?.untilUs ?? 0, digest, finished: false, verdicts: [] };
	return { branch, parent, forkIndex, forkUs, name: "", head, checked, readable };
}

/**
 * @throws QuorateError `session-not-found`, `session-unsupported` (not a session, or a later format) or `session-damaged` (with the
 * reason and the number of intact events)
 */
export function openSession(givenPath: string, { damaged = "refuse", depth = "full", run = 0 }: OpenOptions = {}): Session {
	const path = checkedPath(givenPath);
	if (!statSync(path, { throwIfNoEntry: false })?.isFile()) throw new QuorateError("session-not-found", `File not found: ${path}`);
	let file: ReadableFile | undefined;
	try {
		const opened = openReadable(path);
		file = opened;
		const checked = opened.database.inReadTransaction(() => checkSession(opened.database, path, { depth, run }));
		const session = new Session(path, checked, opened);
		if (session.problem !== null && damaged === "refuse") throw withSalvageAdvice(session.problem, session.head().eventCount);
		return session;
	} catch (error) {
		file?.close();
		throw file?.missingData ? missingDataError(path, file.missingData, error) : translateError(error, path);
	}
}

/** For an incomplete file, the missing data is a more useful message than SQLite's error. */
function missingDataError(path: string, missingData: MissingData, error: unknown): Error {
	const translated = translateError(error, path);
	return !(translated instanceof QuorateError) || translated.message.includes(missingData.reason) ? translated : incompleteError(path, missingData);
}

function createDamageError(path: string, damage: SessionDamage, missingData: MissingData | null): QuorateError {
	const readable = damage.readableEvents.get(0) ?? 0;
	const kept = readable > 0 ? `The first ${readable} events are undamaged. ` : "";
	if (missingData !== null) return incompleteError(path, missingData, kept);
	return new QuorateError("session-damaged", `${path} is damaged: ${damage.reasons[0] ?? "its checksum is wrong"}`, {
		kept: `${kept}The file was not changed.`,
		advice: "If it is a copy, open the original once in Quorate and copy it again.",
	});
}

function withSalvageAdvice({ code, message, kept, advice }: QuorateError, readable: number): QuorateError {
	if (readable === 0) return new QuorateError(code, message, { kept, advice });
	return new QuorateError(code, message, { kept, advice: `${advice} To read the undamaged part: quorate info --salvage.` });
}
