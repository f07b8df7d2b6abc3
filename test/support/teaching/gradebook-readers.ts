/**
 * Strict parsers that mimic each platform's grade import: the columns it requires and how it identifies a student.
 *
 * @source Moodle, mod/assign/feedback/offline/importgradeslib.php; Canvas, lib/gradebook_importer.rb; Gradescope,
 * https://gradescope-autograders.readthedocs.io/en/latest/specs/
 */
import { z } from "zod";
import { parseCsv } from "../exports/strict-csv.ts";

export interface ImportedGrade {
	readonly points: number | null;
	readonly name: string;
}

const parsePoints = (cell: string | undefined): number | null => {
	if (cell === undefined || cell === "") return null;
	if (!/^\d+(\.\d+)?$/.test(cell)) throw new Error(`not a number: ${cell}`);
	return Number(cell);
};

/** Returns grades by participant ID. */
export function readMoodleWorksheet(text: string): ReadonlyMap<string, ImportedGrade & { readonly comment: string }> {
	const [header = [], ...rows] = parseCsv(text);
	const requireColumn = (column: string): number => {
		const index = header.indexOf(column);
		if (index < 0) throw new Error(`the import finds no column "${column}"`);
		return index;
	};
	const id = requireColumn("Identifier");
	const grade = requireColumn("Grade");
	const comments = requireColumn("Feedback comments");
	const name = requireColumn("Full name");
	requireColumn("Last modified (grade)");
	return new Map(
		rows.map((row) => {
			const participant = row[id] ?? "";
			if (!participant.startsWith("Participant ")) throw new Error(`invalid participant ID: ${participant}`);
			return [
				participant.slice("Participant ".length),
				{ points: parsePoints(row[grade]), name: row[name] ?? "", comment: row[comments] ?? "" },
			];
		}),
	);
}

/** Returns grades by user ID. */
export function readCanvasGradebook(text: string, assignment: string): ReadonlyMap<string, ImportedGrade> {
	const [header = [], ...rows] = parseCsv(text);
	const section = header.indexOf("Section");
	if (header[0]?.includes("Student") !== true || header[1]?.includes("ID") !== true || section < 2)
		throw new Error("the header row is invalid");
	const column = header.findIndex((name, index) => index > section && name.replace(/ \(\d+\)$/, "") === assignment);
	if (column < 0) throw new Error(`no column for ${assignment}`);
	if (rows[0]?.[0]?.includes("Points Possible") !== true) throw new Error("the second row is not 'Points Possible'");
	return new Map(rows.slice(1).map((row) => [row[1] ?? "", { points: parsePoints(row[column]), name: row[0] ?? "" }]));
}

const visibility = z.enum(["hidden", "after_due_date", "after_published", "visible"]).optional();
const format = z.enum(["text", "html", "simple_format", "md", "ansi"]).optional();

export const gradescopeSchema = z
	.strictObject({
		score: z.number().optional(),
		execution_time: z.number().optional(),
		output: z.string().optional(),
		output_format: format,
		visibility,
		tests: z
			.array(
				z.strictObject({
					score: z.number().optional(),
					max_score: z.number().optional(),
					status: z.enum(["passed", "failed"]).optional(),
					name: z.string().optional(),
					number: z.string().optional(),
					output: z.string().optional(),
					output_format: format,
					visibility,
				}),
			)
			.optional(),
	})
	.refine(
		({ score, tests }) => score !== undefined || tests?.every((test) => test.score !== undefined) === true,
		"a score is missing",
	);
