/**
 * The options of `quorate mark` that store a decision about a student, a file or a criterion. All values of an option are checked
 * before any is stored.
 */

import { QuorateError, required } from "../../../shared/errors.ts";
import { suggestionHint } from "../../../shared/text/nearest.ts";
import { splitPoints } from "../../../teaching/lesson/criterion-points.ts";
import { editMark, type Mark } from "../../../teaching/marking/attempts.ts";
import type { ClassResults, StudentResult } from "../../../teaching/marking/class-results.ts";
import { type Criterion, decideCriterionText, parseCriterionPoints } from "../../../teaching/marking/criteria.ts";
import { nameKey } from "../../../teaching/marking/names.ts";
import { type Change, withBasis } from "../../../teaching/marking/overrides.ts";
import { decidePartner, isUnconfirmed } from "../../../teaching/marking/partners.ts";
import { type Decision, markingLimits, parsePoints } from "../../../teaching/marking/records.ts";
import type { ClassMarking } from "../../teaching/marking/class-marking.ts";

export interface DecisionFlags {
	readonly assign: readonly string[];
	readonly set: readonly string[];
	readonly criterion?: readonly string[];
	readonly criterionText?: readonly string[];
	readonly late?: readonly string[];
	readonly extend?: readonly string[];
	readonly keep?: readonly string[];
	readonly accept?: readonly string[];
	readonly reject?: readonly string[];
}

/** @param assignedAttempt a file that is being assigned; its own unmatched row yields to a listed student */
function findStudent({ students }: ClassResults, studentText: string, assignedAttempt?: string): StudentResult {
	const query = studentText.trim();
	// Students choose their names and numbers, so an id takes precedence.
	const byId = students.filter(({ student }) => student.id === query);
	const matches =
		byId.length > 0
			? byId
			: students.filter(
					({ student }) => (query !== "" && student.number === query) || nameKey(student.name) === nameKey(query),
				);
	const listed = matches.filter(
		({ status, attempts }) => status !== "unmatched" || !attempts.some(({ id }) => id === assignedAttempt),
	);
	const [match, ...others] = listed.length > 0 ? listed : matches;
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
				: studentText.split("+").map((name) => findStudent(results, name, attempt).student);
	return withBasis({ kind: "authors", attempt, students }, results);
}

function parseSet(results: ClassResults, argument: string): Change {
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
	if (question === undefined) return withBasis({ kind: "total", student, points }, results);
	const mark = best?.marks.find(({ name }) => name === question);
	if (best === undefined || mark === undefined)
		throw new QuorateError("usage", `${student.name} has no marked question "${question}"`);
	if ((points ?? 0) > mark.pointsMax)
		throw new QuorateError("usage", `${question} gives at most ${mark.pointsMax} points; found ${value}`);
	return editMark(best, mark, { points });
}

/** Without a letter, finds only the question. Hand-ins of different editions can have different criteria. */
function findCriterion(
	{ contenders }: ClassResults,
	question: string,
	letter: string | undefined,
): readonly [Mark, Criterion | undefined] {
	for (const mark of contenders.flatMap(({ marks }) => marks)) {
		const criterion = mark.rubric.find((candidate) => candidate.letter === letter?.toUpperCase());
		const isWanted = letter === undefined ? mark.kind === "write" : criterion !== undefined;
		if (mark.name === question && isWanted) return [mark, criterion];
	}
	const missing = letter === undefined ? `written question ${question}` : `criterion ${question}:${letter}`;
	throw new QuorateError("usage", `There is no ${missing}`, {
		advice: "texts.csv has the lesson, the question's id and the letters.",
	});
}

function checkCriterionPoints({ name, pointsMax }: Mark, points: number | null): void {
	if (Math.abs(points ?? 0) > pointsMax)
		throw new QuorateError("usage", `${name} gives at most ${pointsMax} points; found ${points}`);
}

function parseCriterion(results: ClassResults, argument: string): Decision {
	const [, question, letter = "", value = ""] = /^(.+):([a-z])=(.*)$/i.exec(argument) ?? [];
	const points = value === "" ? null : parseCriterionPoints(value);
	if (question === undefined || points === undefined)
		throw new QuorateError("usage", `Expected LESSON/QUESTION:LETTER=POINTS for --criterion; found "${argument}"`);
	const [mark, criterion] = findCriterion(results, question, letter);
	checkCriterionPoints(mark, points);
	return {
		kind: "criterion",
		question,
		index: required(criterion, "a criterion").index,
		points,
		pointsMax: mark.pointsMax,
	};
}

function parseCriterionText(results: ClassResults, argument: string): readonly Decision[] {
	const [, question, letter, text = ""] = /^([^:=]+)(?::([a-z]))?=(.*)$/is.exec(argument) ?? [];
	const { points } = splitPoints(text);
	if (text.length > markingLimits.criterionChars)
		throw new QuorateError("usage", `A criterion has at most ${markingLimits.criterionChars} characters`);
	if (question === undefined || (letter === undefined && points === null))
		throw new QuorateError(
			"usage",
			`Expected "LESSON/QUESTION=TEXT (1 point)" or LESSON/QUESTION:LETTER=TEXT for --criterion-text; found "${argument}"`,
		);
	const [mark, criterion] = findCriterion(results, question, letter);
	checkCriterionPoints(mark, points);
	return decideCriterionText(mark, criterion, text);
}

function splitDays(option: string, argument: string): readonly [student: string, days: number | null] {
	const [, studentText, value = ""] = /^(.+)=([^=]*)$/s.exec(argument) ?? [];
	const days = value === "" ? null : parsePoints(value.replace(/ ?(d|days?)$/, ""));
	if (studentText === undefined || days === undefined || (days ?? 0) > markingLimits.days)
		throw new QuorateError(
			"usage",
			`Expected STUDENT=DAYS for --${option}, with at most ${markingLimits.days} days; found "${argument}"`,
		);
	return [studentText, days];
}

function parseLate(results: ClassResults, argument: string): Decision {
	const [studentText, days] = splitDays("late", argument);
	return withBasis({ kind: "daysLate", student: findStudent(results, studentText).student, days }, results);
}

function parseExtend(results: ClassResults, argument: string): Decision {
	const [, unlimitedFor] = /^(.+)=unlimited$/s.exec(argument) ?? [];
	const [studentText, days] =
		unlimitedFor === undefined ? splitDays("extend", argument) : ([unlimitedFor, "unlimited"] as const);
	return { kind: "extension", student: findStudent(results, studentText).student, days };
}

function parseKeep(results: ClassResults, argument: string): readonly Change[] {
	const students = argument === "all" ? results.students : [findStudent(results, argument)];
	return students.flatMap(({ overrides }) => overrides.flatMap(({ review, keep }) => (review === null ? [] : keep)));
}

/** `all` leaves earlier decisions as they are. A name stands for the author's partners, or for that one partner. */
function parsePartners(results: ClassResults, argument: string, isAccepted: boolean): readonly Decision[] {
	const claims = argument === "all" ? results.claims.filter(isUnconfirmed) : findStudent(results, argument).claims;
	if (claims.length === 0 && argument !== "all")
		throw new QuorateError("usage", `No hand-in has an unconfirmed group with "${argument}"`, {
			advice: "To say whose a file is, use --assign FILE=STUDENT+STUDENT.",
		});
	return claims.map((claim) => decidePartner(claim, isAccepted));
}

type Parser = (results: ClassResults, argument: string) => Change | readonly Change[];

/** In the order in which the options apply. */
const parsers: readonly (readonly [keyof DecisionFlags, Parser])[] = [
	["assign", parseAssign],
	["reject", (results, argument) => parsePartners(results, argument, false)],
	["accept", (results, argument) => parsePartners(results, argument, true)],
	["late", parseLate],
	["extend", parseExtend],
	["criterionText", parseCriterionText],
	["criterion", parseCriterion],
	["set", parseSet],
	["keep", parseKeep],
];

export const hasDecisions = (flags: DecisionFlags): boolean => parsers.some(([name]) => (flags[name] ?? []).length > 0);

const isTotal = (change: Change): boolean => "kind" in change && change.kind === "total";

/** @returns warnings @throws QuorateError `usage` */
export function applyDecisions(marking: ClassMarking, flags: DecisionFlags): readonly string[] {
	const warnings: string[] = [];
	const store = (changes: readonly Change[]): unknown =>
		warnings.push(...marking.store.write((tables) => changes.flatMap((change) => tables.apply(change))));
	for (const [name, parse] of parsers) {
		const values = flags[name] ?? [];
		if (values.length === 0) continue;
		const parseAll = (): readonly Change[] => {
			const results = marking.results();
			return values.flatMap((argument) => parse(results, argument));
		};
		const changes = parseAll();
		store(changes.filter((change) => !isTotal(change)));
		// A total overrides the points as they are after the other changes of this command.
		if (changes.some(isTotal)) store(parseAll().filter(isTotal));
	}
	return warnings;
}
