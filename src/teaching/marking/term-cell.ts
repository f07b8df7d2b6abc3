/** One student's result in one assignment, as the course's table shows it. Pure. */
import { type Infer, z } from "../../shared/encoding/schema.ts";
import type { ClassResults, StudentResult } from "./class-results.ts";
import { isUnconfirmed } from "./partners.ts";
import { isWaiting } from "./uploads.ts";

/** What the teacher should look at, or why the cell is open. */
const notes = z.array(z.string());

export const termCell = z.discriminatedUnion("state", [
	/** `points` are after the penalty. If they are provisional, a note says what the teacher has to settle. */
	z.strictObject({
		state: z.literal("marked"),
		points: z.number(),
		penalty: z.number(),
		isProvisional: z.boolean(),
		notes,
	}),
	/**
	 * `forfeited`: missing, and the assignment's rule gives no points for that. `partner`: named as a partner, but not yet
	 * accepted. `empty`: the column's state says why.
	 */
	z.strictObject({ state: z.enum(["toMark", "missing", "forfeited", "unreadable", "partner", "empty"]), notes }),
]);
export type TermCell = Infer<typeof termCell>;

const worksheetNote = "Quorate cannot tell whether this was late until you open this assignment's Moodle worksheet.";
const unlistedNote = "Not on the class list of this assignment, so no 0 is given.";

/** Without a platform, a hand-in is on time unless the teacher says otherwise. */
export function lacksWorksheet({ attempts: [best], isLatenessKnown }: StudentResult, { rules }: ClassResults): boolean {
	return rules.latePenalty !== null && !isLatenessKnown && best?.uploader?.platform === "moodle";
}

function stateWithoutHandIn({ claims, points, extension }: StudentResult): "partner" | "missing" | "forfeited" {
	if (claims.some(isUnconfirmed)) return "partner";
	// The rule gives 0 at once, but a student with an extension may still hand in.
	return points === null || extension ? "missing" : "forfeited";
}

function toMarkedCell(result: StudentResult, points: number, results: ClassResults): TermCell {
	const needsWorksheet = lacksWorksheet(result, results);
	return {
		state: "marked",
		points,
		penalty: result.lateness?.penalty ?? 0,
		isProvisional: result.isProvisional || needsWorksheet,
		notes: needsWorksheet ? [...result.notes, worksheetNote] : result.notes,
	};
}

/** @param result undefined if the assignment does not know the student */
export function toCell(
	result: StudentResult | undefined,
	{ results, hasFiles }: { readonly results: ClassResults; readonly hasFiles: boolean },
): TermCell {
	if (result?.isOverridden && result.points !== null) return toMarkedCell(result, result.points, results);
	if (!hasFiles) return { state: "empty", notes: [] };
	if (result === undefined) return { state: "missing", notes: results.rules.givesZeroForMissing ? [unlistedNote] : [] };
	const { status, points, attempts, contenders, notes } = result;
	if (attempts.some(isWaiting) || contenders.some(({ total }) => total.toMark > 0)) return { state: "toMark", notes };
	if (status === "no submission") return { state: stateWithoutHandIn(result), notes };
	return points === null ? { state: "unreadable", notes } : toMarkedCell(result, points, results);
}
