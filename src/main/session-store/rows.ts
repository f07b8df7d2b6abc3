/**
 * Reads and writes the rows of a session file. Reads trust nothing: they return a validated value, undefined for a
 * missing row, or a string that describes the defect.
 *
 * A file holds several runs, each with branches numbered from 0. The `branch` column holds the number from
 * `storedBranch`. Functions that take a run convert it themselves.
 */

import { blockEvents } from "../../core/log-sink.ts";
import { type CommandOrigin, commandOrigins } from "../../shared/events/event-schema.ts";
import { type RecordedCommand, sessionLimits } from "../../shared/session/session.ts";
import type { Database, Row } from "../database/database.ts";
import type { PackedPart } from "./compression.ts";
import type { BranchRow, SealedBlock, SealedPart } from "./seal.ts";

export function isIntegerInRange(value: unknown, min: number, max: number = Number.MAX_SAFE_INTEGER): value is number {
	return Number.isSafeInteger(value) && (value as number) >= min && (value as number) <= max;
}

/** Returns the column if it is an integer in range, otherwise NaN, which fails every comparison. */
export function readIntegerColumn(row: Row, column: string, min: number, max?: number): number {
	const value = row[column];
	return isIntegerInRange(value, min, max) ? value : Number.NaN;
}

export function isHash(value: unknown): value is Uint8Array {
	return value instanceof Uint8Array && value.length === 32;
}

export function isText(value: unknown, bytesMax: number): value is string {
	return typeof value === "string" && value.length <= bytesMax;
}

export function anyNaN(values: readonly unknown[]): boolean {
	return values.some(Number.isNaN);
}

/** The file-wide number of a run's branch. */
export function storedBranch(run: number, branch: number): number {
	return run * sessionLimits.branches + branch;
}

const branchColumns =
	"branch, parent, fork_index, fork_us, name, event_count, until_us, digest, finished, verdicts, block_count, block_seal, command_count, command_seal";

export function branchRow(database: Database, run: number, branch: number): BranchRow | string | undefined {
	const storedBranchId = storedBranch(run, branch);
	const size = database
		.prepare("SELECT octet_length(verdicts) AS verdicts, octet_length(name) AS name FROM branches WHERE branch = ?")
		.get(storedBranchId);
	if (size === undefined) return undefined;
	if (
		!isIntegerInRange(size.verdicts, 0, sessionLimits.verdictBytes) ||
		!isIntegerInRange(size.name, 0, sessionLimits.nameBytes)
	)
		return `branch ${branch} has texts with an invalid size`;
	const row = database.prepare(`SELECT ${branchColumns} FROM branches WHERE branch = ?`).get(storedBranchId);
	if (row === undefined) return undefined;
	const { name, verdicts, digest, block_seal: blockSeal, command_seal: commandSeal } = row;
	const numbers = {
		parent:
			row.parent === -1
				? -1
				: readIntegerColumn(row, "parent", storedBranch(run, 0), storedBranchId - 1) - storedBranch(run, 0),
		forkIndex: readIntegerColumn(row, "fork_index", 0),
		forkUs: readIntegerColumn(row, "fork_us", 0),
		eventCount: readIntegerColumn(row, "event_count", 0, sessionLimits.blocks * blockEvents),
		untilUs: readIntegerColumn(row, "until_us", 0),
		finished: readIntegerColumn(row, "finished", 0, 1),
		blockCount: readIntegerColumn(row, "block_count", 0, sessionLimits.blocks),
		commandCount: readIntegerColumn(row, "command_count", 0, sessionLimits.commands),
	};
	if (anyNaN(Object.values(numbers)) || (branch === 0) !== (numbers.parent === -1))
		return `branch ${branch} has an invalid number`;
	if (!isHash(digest) || !isHash(blockSeal) || !isHash(commandSeal)) return `branch ${branch} has an invalid hash`;
	if (!isText(name, sessionLimits.nameBytes) || !isText(verdicts, sessionLimits.verdictBytes))
		return `branch ${branch} has an invalid text`;
	const { forkIndex, eventCount, blockCount } = numbers;
	const firstBlock = Math.floor(forkIndex / blockEvents);
	const expectedBlockCount = Math.ceil(eventCount / blockEvents) - firstBlock;
	const isFresh = blockCount === 0 && eventCount === forkIndex;
	if (eventCount < forkIndex || (!isFresh && blockCount !== expectedBlockCount))
		return `branch ${branch} has ${blockCount} blocks for ${eventCount} events`;
	return { branch, ...numbers, name, verdicts, digest, blockSeal, commandSeal };
}

/** @returns the run's branch count, or a message if it is out of range */
export function branchCount(database: Database, run: number): number | string {
	const sql = "SELECT count(*) AS count FROM branches WHERE branch >= ? AND branch < ?";
	const count = database.prepare(sql).get(storedBranch(run, 0), storedBranch(run + 1, 0))?.count;
	return isIntegerInRange(count, 1, sessionLimits.branches) ? count : "it has no branches, or too many";
}

/** @returns the file's run count, or a message if it is out of range or the runs are not numbered from 0 */
export function runCount(database: Database): number | string {
	const row = database.prepare("SELECT count(*) AS count, min(id) AS first, max(id) AS last FROM session").get();
	const isValid = isIntegerInRange(row?.count, 1, sessionLimits.runs) && row.first === 0 && row.last === row.count - 1;
	return isValid ? (row.count as number) : "it has no runs, or too many";
}

/** For a checked file: skips invalid rows and throws only SQLite errors. */
export function allBranches(database: Database, run: number): readonly BranchRow[] {
	const count = branchCount(database, run);
	const rows: BranchRow[] = [];
	for (let branch = 0; typeof count === "number" && branch < count; branch++) {
		const row = branchRow(database, run, branch);
		if (row !== undefined && typeof row !== "string") rows.push(row);
	}
	return rows;
}

export function lastInsertId(database: Database): number {
	return database.prepare("SELECT last_insert_rowid() AS id").get()?.id as number;
}

export function insertBranch(database: Database, run: number, row: BranchRow): void {
	database
		.prepare(`INSERT INTO branches (${branchColumns}) VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?)`)
		.run(
			storedBranch(run, row.branch),
			row.parent < 0 ? -1 : storedBranch(run, row.parent),
			row.forkIndex,
			row.forkUs,
			row.name,
			row.eventCount,
			row.untilUs,
			row.digest,
			row.finished,
			row.verdicts,
			row.blockCount,
			row.blockSeal,
			row.commandCount,
			row.commandSeal,
		);
}

export function updateBranch(database: Database, run: number, row: BranchRow): void {
	database
		.prepare(
			"UPDATE branches SET event_count = ?, until_us = ?, digest = ?, finished = ?, verdicts = ?, block_count = ?, block_seal = ?, command_count = ?, command_seal = ? WHERE branch = ?",
		)
		.run(
			row.eventCount,
			row.untilUs,
			row.digest,
			row.finished,
			row.verdicts,
			row.blockCount,
			row.blockSeal,
			row.commandCount,
			row.commandSeal,
			storedBranch(run, row.branch),
		);
}

export interface BlockRow extends SealedBlock {
	readonly seal: Uint8Array;
}

/**
 * Reads a block and its parts without their records.
 * @param branch the stored branch number, as in all functions below
 */
export function blockRow(database: Database, branch: number, block: number): BlockRow | string | undefined {
	const row = database
		.prepare(
			"SELECT event_count, stored_count, from_us, until_us, part_count, digest, seal FROM blocks WHERE branch = ? AND block = ?",
		)
		.get(branch, block);
	if (row === undefined) return undefined;
	const eventCount = readIntegerColumn(row, "event_count", 1, blockEvents);
	const storedCount = readIntegerColumn(row, "stored_count", 0, blockEvents);
	const fromUs = readIntegerColumn(row, "from_us", 0);
	const untilUs = readIntegerColumn(row, "until_us", 0);
	const partCount = readIntegerColumn(row, "part_count", 0, sessionLimits.partsPerBlock);
	const { digest, seal } = row;
	if (anyNaN([eventCount, storedCount, fromUs, untilUs, partCount]) || storedCount > eventCount || fromUs > untilUs)
		return `block ${block} has an invalid number`;
	if (!isHash(digest) || !isHash(seal)) return `block ${block} has an invalid hash`;
	const parts: SealedPart[] = [];
	for (let part = 0; part < partCount; part++) {
		const sealedPart = partRow(database, branch, block, part);
		if (sealedPart === undefined) return `part ${part} of block ${block} is missing`;
		if (typeof sealedPart === "string") return sealedPart;
		parts.push(sealedPart);
	}
	return { block, eventCount, storedCount, fromUs, untilUs, digest, parts, seal };
}

function partRow(database: Database, branch: number, block: number, part: number): SealedPart | string | undefined {
	const row = database
		.prepare(
			"SELECT first_offset, stored_count, raw_bytes, checksum FROM parts WHERE branch = ? AND block = ? AND part = ?",
		)
		.get(branch, block, part);
	if (row === undefined) return undefined;
	const firstOffset = readIntegerColumn(row, "first_offset", 0, blockEvents - 1);
	const storedCount = readIntegerColumn(row, "stored_count", 1, blockEvents);
	const rawBytes = readIntegerColumn(row, "raw_bytes", 1, sessionLimits.partBytes);
	const { checksum } = row;
	if (anyNaN([firstOffset, storedCount, rawBytes]) || !isHash(checksum))
		return `part ${part} of block ${block} has an invalid number or hash`;
	return { firstOffset, storedCount, rawBytes, checksum };
}

/** The compressed records of a part, or undefined if they are missing or too large. */
export function partRecords(database: Database, branch: number, block: number, part: number): Uint8Array | undefined {
	const where = "FROM parts WHERE branch = ? AND block = ? AND part = ?";
	const bytes = database.prepare(`SELECT octet_length(records) AS bytes ${where}`).get(branch, block, part)?.bytes;
	if (!isIntegerInRange(bytes, 1, sessionLimits.partBytes * 2)) return undefined;
	const records = database.prepare(`SELECT records ${where}`).get(branch, block, part)?.records;
	return records instanceof Uint8Array ? records : undefined;
}

/** Stores a block, replacing any earlier partial version of it. */
export function insertBlock(
	database: Database,
	branch: number,
	block: Omit<SealedBlock, "parts"> & { readonly parts: readonly PackedPart[] },
	seal: Uint8Array,
): void {
	database.prepare("DELETE FROM parts WHERE branch = ? AND block = ?").run(branch, block.block);
	database
		.prepare(
			"INSERT OR REPLACE INTO blocks (branch, block, event_count, stored_count, from_us, until_us, part_count, digest, seal) VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?)",
		)
		.run(
			branch,
			block.block,
			block.eventCount,
			block.storedCount,
			block.fromUs,
			block.untilUs,
			block.parts.length,
			block.digest,
			seal,
		);
	const statement = database.prepare(
		"INSERT INTO parts (branch, block, part, first_offset, stored_count, raw_bytes, checksum, records) VALUES (?, ?, ?, ?, ?, ?, ?, ?)",
	);
	block.parts.forEach((part, index) => {
		statement.run(
			branch,
			block.block,
			index,
			part.firstOffset,
			part.storedCount,
			part.rawBytes,
			part.checksum,
			part.records,
		);
	});
}

export function insertCommand(database: Database, branch: number, command: RecordedCommand, seal: Uint8Array): void {
	const sql = "INSERT INTO commands (branch, sequence, at_us, origin, line, seal) VALUES (?, ?, ?, ?, ?, ?)";
	database.prepare(sql).run(branch, command.sequence, command.atUs, command.origin, command.line, seal);
}

export interface CommandRow extends RecordedCommand {
	readonly seal: Uint8Array;
}

/** The branch's first command with a sequence number above `afterSequence`. */
export function commandRow(database: Database, branch: number, afterSequence: number): CommandRow | string | undefined {
	const where = "FROM commands WHERE branch = ? AND sequence > ? ORDER BY sequence LIMIT 1";
	const size = database.prepare(`SELECT octet_length(line) AS line ${where}`).get(branch, afterSequence);
	if (size === undefined) return undefined;
	if (!isIntegerInRange(size.line, 0, sessionLimits.lineBytes))
		return `the command after number ${afterSequence} has an invalid size`;
	const row = database.prepare(`SELECT sequence, at_us, origin, line, seal ${where}`).get(branch, afterSequence);
	if (row === undefined) return undefined;
	const sequence = readIntegerColumn(row, "sequence", afterSequence + 1);
	const atUs = readIntegerColumn(row, "at_us", 0);
	const { origin, line, seal } = row;
	if (anyNaN([sequence, atUs]) || !isText(line, sessionLimits.lineBytes) || !isHash(seal))
		return `the command after number ${afterSequence} is unreadable`;
	if (!commandOrigins.includes(origin as CommandOrigin))
		return `the command after number ${afterSequence} has no origin`;
	return { sequence, atUs, origin: origin as CommandOrigin, line, seal };
}

export function storedSeal(database: Database): Uint8Array | null {
	const value = database.prepare("SELECT value FROM seal WHERE id = 0").get()?.value;
	return value instanceof Uint8Array ? value : null;
}

/** A new part gets the highest id. No seal covers ids, so the result is only a hint. */
export function lastRecordedBranch(database: Database, run: number): number {
	const first = storedBranch(run, 0);
	const row = database
		.prepare("SELECT branch FROM parts WHERE branch >= ? AND branch < ? ORDER BY id DESC LIMIT 1")
		.get(first, storedBranch(run + 1, 0));
	return typeof row?.branch === "number" ? row.branch - first : 0;
}
