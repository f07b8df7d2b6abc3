/** Reads and writes the file that moves a learner to another computer. See docs/reference/progress-format.md. */
import { progressLimits } from "../../../contract/progress-calls.ts";
import { exceededJsonLimit } from "../../../shared/encoding/json-limits.ts";
import { type Infer, z } from "../../../shared/encoding/schema.ts";
import { QuorateError } from "../../../shared/errors.ts";
import { describeNewerFormat, updateAdvice } from "../../../shared/newer-format.ts";
import { sanitiseText } from "../../../shared/text/sanitise-text.ts";
import { logLimits } from "../../../teaching/lesson/progress/action-log.ts";
import { readTextFile } from "../../files/text-file.ts";
import { format1File } from "./format-1.ts";
import { type LearnerRecord, learnerRecord } from "./learner-record.ts";

const format = "quorate-progress";
/**
 * Version 3 adds the actions of programs, 4 `repeat`, 5 the languages of programs, 6 the stamps of actions, and 7 the ids
 * of attached sessions.
 */
const version = 7;

const progressFile = z.discriminatedUnion("version", [
	format1File,
	learnerRecord.extend({ format: z.literal(format), version: z.literal([2, 3, 4, 5, 6, version]) }),
]);

const tooManyValues = `it has more than ${progressLimits.fileValues.toLocaleString("en")} values`;
const defaultAdvice = "To get a progress file, select “Save progress for another computer…” on the start page.";

/**
 * Describes the size limit that the JSON value exceeds, if any. Runs before validation, which would otherwise collect
 * an issue for each of millions of values.
 */
function exceededLimit(root: unknown): string | null {
	const values = [root];
	for (const value of values) {
		if (typeof value !== "object" || value === null) continue;
		const children: readonly unknown[] = Array.isArray(value) ? value : Object.values(value);
		if (children.length > logLimits.actions)
			return `a list has more than ${logLimits.actions.toLocaleString("en")} items`;
		if (values.push(...children) > progressLimits.fileValues) return tooManyValues;
	}
	return null;
}

/** @throws QuorateError that names the file and the cause */
export function readProgressFile({
	path,
	name,
}: {
	readonly path: string;
	readonly name: string;
}): Infer<typeof progressFile> {
	const text = readTextFile(path, { fileName: name, bytesMax: progressLimits.fileBytes, expected: "progress" });
	return parseProgressFile(text, { name });
}

/** @throws QuorateError, with the code `session-unsupported` for a newer format */
export function parseProgressFile(text: string, { name }: { readonly name: string }): Infer<typeof progressFile> {
	const fileError = (problem: string): QuorateError =>
		new QuorateError("usage", `“${name}” ${sanitiseText(problem)}.`, { advice: defaultAdvice });
	if (text.trim() === "") throw fileError("is empty");
	const nestingProblem = exceededJsonLimit(text);
	if (nestingProblem !== null) throw fileError(nestingProblem);
	// The scan counts an empty list twice, so it needs this margin. The exact count follows after parsing.
	if (exceededJsonLimit(text, 2 * progressLimits.fileValues) !== null)
		throw fileError(`is too large: ${tooManyValues}`);
	let json: { readonly format?: unknown; readonly version?: unknown } | null;
	try {
		json = JSON.parse(text);
	} catch {
		throw fileError(text.includes(format) ? "is incomplete or damaged" : "is not a progress file");
	}
	if (json?.format !== format) throw fileError("is not a progress file");
	if (typeof json.version === "number" && json.version > version) {
		const problem = describeNewerFormat(json.version, { name: "progress format", versionMax: version });
		throw new QuorateError("session-unsupported", `“${name}” ${problem}.`, { advice: updateAdvice });
	}
	const limitProblem = exceededLimit(json);
	if (limitProblem !== null) throw fileError(`is too large: ${limitProblem}`);
	try {
		return progressFile.parse(json);
	} catch (error) {
		// The validator overflows the stack when it has collected very many issues.
		if (error instanceof RangeError) throw fileError("is damaged in many places");
		if (!(error instanceof z.ZodError)) throw error;
		const [issue] = error.issues;
		throw fileError(`is damaged at ${issue?.path.join(".") || "its top level"}: ${issue?.message}`);
	}
}

/** @throws QuorateError rather than produce a file that cannot be read back */
export function encodeProgressFile(record: LearnerRecord, { isIndented = true } = {}): Uint8Array {
	const file = { format, version, ...record };
	const bytes = new TextEncoder().encode(`${JSON.stringify(file, null, isIndented ? "\t" : "")}\n`);
	const limitProblem =
		bytes.length > progressLimits.fileBytes
			? `it has more than ${progressLimits.fileBytes.toLocaleString("en")} bytes`
			: exceededLimit(file);
	if (limitProblem !== null)
		throw new QuorateError("usage", `The progress is too large for a file: ${limitProblem}.`, {
			kept: "It stays on this computer.",
		});
	return bytes;
}
