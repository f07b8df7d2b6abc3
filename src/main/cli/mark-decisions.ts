/** The options `--assign` and `--set` of `quorate mark`. All values of an option are checked before any is stored. */
import { QuorateError } from "../../shared/errors.ts";
import { toMarkTarget } from "../../shared/marking/attempts.ts";
import type { ClassResults, StudentResult } from "../../shared/marking/class-results.ts";
import { nameKey } from "../../shared/marking/names.ts";
import { type Decision, emptyMark, type MarkEdit, parsePoints } from "../../shared/marking/records.ts";
import { suggestionHint } from "../../shared/text/nearest.ts";
import type { ClassMarking } from "../marking/class-marking.ts";

function findStudent({ students }: ClassResults, studentText: string): StudentResult {
	const query = studentText.trim();
	// Students choose their names and numbers, so an id takes precedence.
	const byId = students.filter(({ student }) => student.id === query);
	const matches =
		byId.length > 0
			? byId
			: students.filter(
					({ student }) => (query !== "" && student.number === query) || nameKey(student.name) === nameKey(query),
				);
	const [match, ...others] = matches;
	if (match === undefined)
		throw new QuorateError(
			"usage",
			`There is no student "${query}"${suggestionHint(
				query,
				students.map(({ student }) => student.name),
			)}`,
		);
	if (others.length === 0) return match;
	const choices = matches.map(
		({ student, attempts: [best] }) => `${student.id} (${best?.files[0] ?? "no submission"})`,
	);
	throw new QuorateError("usage", `"${query}" fits ${matches.length} students`, {
		advice: `Use an id: ${choices.join(", ")}`,
	});
}

function parseAssign(results: ClassResults, argument: string): Decision {
	const [, path, studentText] = /^(.+)=([^=]*)$/s.exec(argument) ?? [];
	if (path === undefined || studentText === undefined)
		throw new QuorateError("usage", `Expected FILE=STUDENT for --assign; found "${argument}"`);
	const normalisedPath = path.normalize("NFC").replaceAll("\\", "/");
	// Shell completion prefixes the path with the hand-in folder.
	const matchers = [
		(file: string) => file === normalisedPath,
		(file: string) => file.endsWith(`/${normalisedPath}`),
		(file: string) => normalisedPath.endsWith(`/${file}`),
	];
	const matches =
		matchers.map((isMatch) => results.files.filter(({ file }) => isMatch(file))).find((files) => files.length > 0) ??
		[];
	const [attempt, ...others] = new Set(matches.map((match) => match.attempt.id));
	if (attempt === undefined || others.length > 0)
		throw new QuorateError("usage", `"${path}" fits ${attempt === undefined ? "no file" : "several files"}`, {
			advice: "Use its name in reconciliation.csv.",
		});
	const students =
		studentText === ""
			? null
			: studentText === "nobody"
				? []
				: studentText.split("+").map((name) => findStudent(results, name).student);
	return { kind: "authors", attempt, students };
}

function parseSet(results: ClassResults, argument: string): Decision | MarkEdit {
	const [, studentText, question, value = ""] = /^(.+?)(?::([a-z0-9-]+\/[a-z0-9-]+))?=([^=]*)$/s.exec(argument) ?? [];
	const points = value === "" ? null : parsePoints(value);
	if (studentText === undefined || points === undefined)
		throw new QuorateError(
			"usage",
			`Expected STUDENT=POINTS or STUDENT:LESSON/QUESTION=POINTS for --set; found "${argument}"`,
		);
	const {
		student,
		attempts: [best],
	} = findStudent(results, studentText);
	if (question === undefined) return { kind: "total", student, points };
	const mark = best?.marks.find(({ name }) => name === question);
	if (best === undefined || mark === undefined)
		throw new QuorateError("usage", `${student.name} has no marked question "${question}"`);
	if ((points ?? 0) > mark.pointsMax)
		throw new QuorateError("usage", `${question} gives at most ${mark.pointsMax} points; found ${value}`);
	const before = mark.given?.value ?? emptyMark;
	return { target: toMarkTarget(best, mark), before, after: { ...before, points } };
}

/** @throws QuorateError `usage` */
export function applyDecisions(
	marking: ClassMarking,
	{ assign, set }: { readonly assign: readonly string[]; readonly set: readonly string[] },
): void {
	for (const [values, parse] of [
		[assign, parseAssign],
		[set, parseSet],
	] as const) {
		if (values.length === 0) continue;
		const results = marking.results();
		const changes = values.map((argument) => parse(results, argument));
		marking.store.write((tables) => changes.flatMap((change) => tables.apply(change)));
	}
}
