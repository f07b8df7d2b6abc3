/** The rules of a `program` block, in which the student writes a program of a lab, or designs its cluster. Pure. */

import { sha256 } from "@noble/hashes/sha2.js";
import { bytesToHex, utf8ToBytes } from "@noble/hashes/utils.js";
import { isSameDesign } from "../../shared/design/same-design.ts";
import { composeDesign, designFileName, startingDesign } from "../../shared/design/task.ts";
import { attachFiles, detachFiles } from "../../shared/program/attached-files.ts";
import { languageOf, type ProgramLanguage } from "../../shared/program/language.ts";
import { normaliseSource } from "../../shared/program/source-path.ts";
import type { BlockOf, Lesson, LessonBlock, LessonStep } from "./lesson.ts";
import { type ActionLog, storedLanguage } from "./progress/action-log.ts";
import { type BlockWork, foldLog, type LessonWork } from "./progress/lesson-work.ts";

export type ProgramBlock = BlockOf<"program">;

/**
 * `unchanged`: still the starter code. The last two are the result that the student's own test gave for the current
 * code.
 */
export type CodeStatus = "unchanged" | "untested" | "failing" | "passing";

export const programBlocksOf = (steps: readonly Pick<LessonStep, "blocks">[]): readonly ProgramBlock[] =>
	steps.flatMap(({ blocks }) => blocks.filter((block) => block.kind === "program"));

export const isOptionalStage = (block: LessonBlock): block is ProgramBlock & { readonly isOptional: true } =>
	block.kind === "program" && block.isOptional === true;

/** A design is stored, handed in and marked like the code of a file with this name, which no program can have. */
export const isDesign = ({ file }: Pick<ProgramBlock, "file">): boolean => file === designFileName;

export const languageNames = { javascript: "JavaScript", python: "Python" } as const;

/** The exercise as a block for each of its languages, the default first. */
export function languageBlocks({ alternative, ...block }: ProgramBlock): readonly [ProgramBlock, ...ProgramBlock[]] {
	return alternative === undefined ? [block] : [block, { ...block, ...alternative }];
}

export const languagesOf = (block: ProgramBlock): readonly ProgramLanguage[] =>
	languageBlocks(block).map(({ file }) => languageOf(file));

/** The exercise in this language alone, or in its default language if it does not allow this one. */
export function inLanguage(block: ProgramBlock, language: ProgramLanguage | null | undefined): ProgramBlock {
	const blocks = languageBlocks(block);
	return blocks.find(({ file }) => languageOf(file) === language) ?? blocks[0];
}

/** The language that the editor shows. Code from before the exercise had a second language counts as a choice. */
export function chosenLanguage(block: ProgramBlock, work: BlockWork | undefined): ProgramLanguage {
	const language = work?.language ?? languagesOf(block).find((each) => work?.codeVersions[each].at(-1) !== undefined);
	return languageOf(inLanguage(block, language).file);
}

export const codeDigest = (code: string): string => bytesToHex(sha256(utf8ToBytes(code))).slice(0, 32);

export const labTextOf = ({ labs = {} }: Pick<Lesson, "labs">, { lab }: ProgramBlock): string =>
	Object.hasOwn(labs, lab) ? (labs[lab] as string) : "";

export function starterCode(lesson: Pick<Lesson, "labs">, block: ProgramBlock): string {
	if (isDesign(block)) return startingDesign(labTextOf(lesson, block));
	return normaliseSource(detachFiles(labTextOf(lesson, block)).files.get(block.file) ?? "");
}

/** The text of the exercise's lab, with `code` in place of the starter code. */
export function labTextWithCode(lesson: Pick<Lesson, "labs">, block: ProgramBlock, code: string): string {
	if (isDesign(block)) return composeDesign({ task: labTextOf(lesson, block), design: code });
	return attachFiles(labTextOf(lesson, block), new Map([[block.file, code]]));
}

export function codeOfFile(lesson: Pick<Lesson, "labs">, block: ProgramBlock, work: BlockWork | undefined): string {
	return work?.codeVersions[languageOf(block.file)].at(-1) ?? starterCode(lesson, block);
}

const isUnchanged = (lesson: Pick<Lesson, "labs">, block: ProgramBlock, work: BlockWork | undefined): boolean =>
	codeOfFile(lesson, block, work).trim() === starterCode(lesson, block).trim();

/**
 * The exercise in the language whose code counts as the answer: the chosen one, unless only the other has code of the
 * student's. So a look at the other language costs no points.
 */
export function answeredProgram(
	lesson: Pick<Lesson, "labs">,
	block: ProgramBlock,
	work: BlockWork | undefined,
): ProgramBlock {
	const chosen = inLanguage(block, chosenLanguage(block, work));
	if (block.alternative === undefined) return chosen;
	return [chosen, ...languageBlocks(block)].find((candidate) => !isUnchanged(lesson, candidate, work)) ?? chosen;
}

/** The code of `answeredProgram`. */
export function currentCode(lesson: Pick<Lesson, "labs">, block: ProgramBlock, work: BlockWork | undefined): string {
	return codeOfFile(lesson, answeredProgram(lesson, block, work), work);
}

/**
 * Identifies a test by its code and its lab: `codeDigest` of each, joined. Release 78f5550 stored only the first half,
 * and results with either form count for the code.
 */
export function testDigest(lesson: Pick<Lesson, "labs">, block: ProgramBlock, code: string): string {
	return codeDigest(code) + codeDigest(labTextOf(lesson, block));
}

/** The `codeDigest` of the code, and of each other version of a design whose test also holds for it. */
export function equivalentDigests(file: string, code: string, versions: readonly string[]): readonly string[] {
	const equivalents = isDesign({ file }) ? versions.filter((version) => isSameDesign(version, code)) : [];
	return [code, ...equivalents].map(codeDigest);
}

function findLastTest(
	{ file }: ProgramBlock,
	code: string,
	work: BlockWork | undefined,
): BlockWork["tests"][number] | undefined {
	const tests = work?.tests.filter((test) => storedLanguage(test) === languageOf(file)) ?? [];
	if (tests.length === 0) return undefined;
	const digests = equivalentDigests(file, code, work?.codeVersions[languageOf(file)] ?? []);
	return tests.findLast((test) => digests.some((digest) => test.digest.startsWith(digest)));
}

/** Whether the last test of the current code is known to have used today's lab. An update can change the judge. */
export function isTestCurrent(lesson: Pick<Lesson, "labs">, block: ProgramBlock, work: BlockWork | undefined): boolean {
	const program = answeredProgram(lesson, block, work);
	const code = codeOfFile(lesson, program, work);
	return findLastTest(program, code, work)?.digest.endsWith(codeDigest(labTextOf(lesson, program))) === true;
}

export function codeStatus(lesson: Pick<Lesson, "labs">, block: ProgramBlock, work: BlockWork | undefined): CodeStatus {
	const program = answeredProgram(lesson, block, work);
	if (isUnchanged(lesson, program, work)) return "unchanged";
	const test = findLastTest(program, codeOfFile(lesson, program, work), work);
	return test === undefined ? "untested" : test.isPassed ? "passing" : "failing";
}

/**
 * Whether some exercise's code failed its test, or was edited after a failure. Needs no lesson, so that lists can ask.
 * A test of the starter code in another language does not count.
 */
export function hasFailingWork({ blocks }: Pick<LessonWork, "blocks">): boolean {
	return [...blocks.values()].some(({ tests, codeVersions, language }) => {
		const ownTests = tests.filter((test) => codeVersions[storedLanguage(test)].length > 0);
		const latest = ownTests.findLast((test) => storedLanguage(test) === language) ?? ownTests.at(-1);
		if (latest === undefined) return false;
		const digest = codeDigest(codeVersions[storedLanguage(latest)].at(-1) ?? "");
		return !(ownTests.findLast((test) => test.digest.startsWith(digest)) ?? latest).isPassed;
	});
}

/**
 * `hasFailingWork` for a practice lesson, without its extra part. A student solves or skips every required exercise
 * before finishing, so the log tells which those are.
 */
export function hasFailingRequiredWork(log: ActionLog): boolean {
	const finishIndex = log.findIndex(({ kind }) => kind === "finish");
	const required = finishIndex < 0 ? log : log.slice(0, finishIndex);
	const requiredIds = new Set(required.flatMap((action) => ("block" in action ? [action.block] : [])));
	return hasFailingWork({ blocks: new Map([...foldLog(log).blocks].filter(([id]) => requiredIds.has(id))) });
}
