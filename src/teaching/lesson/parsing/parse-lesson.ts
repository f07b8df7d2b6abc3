/**
 * Parses a lesson file (docs/reference/lesson-format.md) into steps, each a list of blocks (texts, questions, tasks,
 * run buttons). Reports all errors together, with line and column. With `compilePlan`, it also validates labs,
 * variants, nodes, facts, commands and expressions against the lab that each block uses. Runs no simulation. "Head" is
 * the file's YAML front matter. Pure.
 */

import { required } from "../../../shared/errors.ts";
import type { LabProblem } from "../../../shared/lab/problems.ts";
import { readShape } from "../../../shared/lab/shape.ts";
import { normaliseSource } from "../../../shared/program/source-path.ts";
import { suggestionHint } from "../../../shared/text/nearest.ts";
import { isDesign, isOptionalStage, programBlocksOf } from "../exercise.ts";
import { type Lesson, type LessonBlock, type LessonStep, lessonLimits, lesson as lessonShape } from "../lesson.ts";
import type { Level } from "../level.ts";
import { loadPictures, withStoredAddresses } from "../pictures/load-pictures.ts";
import { type LoadedPictures, picturesUsedBy, type TakenPictures } from "../pictures/pictures.ts";
import { countRequiredWords } from "../text/required-words.ts";
import type { ViewedService } from "../views.ts";
import { BlockReader } from "./blocks/block-reader.ts";
import { containerNames, headSchema, type LessonHead, leafNames } from "./directives.ts";
import { findDrawingConflict } from "./drawing-conflict.ts";
import { type LabFiles, LabValidator, type PlanCompiler } from "./lab-validator.ts";
import {
	findMalformedDirective,
	type LessonSource,
	type MarkdownNode,
	rangeOf,
	readLessonSource,
	toDirective,
} from "./lesson-source.ts";
import { findEndProblem, findOrderProblem } from "./level-reader.ts";
import { readNumberRows, substituteNumbers } from "./numbers.ts";
import type { TeacherNotes } from "./teacher-notes.ts";
import { TextReader } from "./text-reader.ts";

/** A condition that the lesson's author asserts about the run; `quorate lessons` verifies it. */
export interface Claim {
	readonly condition: string;
	/** Line number in the lesson file. */
	readonly line: number;
	/** Indices of the step and block before which the condition must hold. */
	readonly step: number;
	readonly block: number;
}

/** Looks up a question of another lesson. Returns an error message if there is none. */
export type EarlierQuestionLookup = (lesson: string, question: string) => NonNullable<Lesson["earlier"]> | string;

export interface LessonFile {
	readonly text: string;
	/** Used only in error messages. */
	readonly fileName: string;
	readonly id: string;
	readonly language: string;
	readonly labFiles?: LabFiles | undefined;
	readonly pictureFiles?: TakenPictures | undefined;
	/** Compiles a run's lab definition. Without it, names are not validated. */
	readonly compilePlan?: PlanCompiler | undefined;
	/** Without them, the names of views are not validated. */
	readonly services?: readonly ViewedService[] | undefined;
	/** Without it, the review question from an earlier lesson is omitted. */
	readonly findEarlierQuestion?: EarlierQuestionLookup | undefined;
}

export interface ParsedLesson {
	readonly lesson: Lesson;
	/** The lab named in the front matter; empty if only the runs name labs. */
	readonly lab: string;
	/** The lesson after which this one is offered. Separate from `lesson`, because assignments have their own order. */
	readonly follows: string | undefined;
	readonly claims: readonly Claim[];
	/** Text that will not be displayed as its author meant it. The lesson works nevertheless. */
	readonly warnings: readonly LabProblem[];
	readonly pictureProblems: LoadedPictures["problems"];
	/** The line number at which each block starts, indexed by step and block. */
	readonly lines: readonly (readonly number[])[];
	/** Number of words that a student reads in the required (non-optional) steps. */
	readonly requiredWords: number;
	/** The teacher's notes. Separate from `lesson`, so that they are never sent to a student's UI. */
	readonly teacher: TeacherNotes | null;
	/** The solution files of `program` blocks by id, one for each language. Separate from `lesson` for the same reason. */
	readonly solutions: ReadonlyMap<string, readonly { readonly fileName: string; readonly code: string }[]>;
}

/** @throws QuorateError `lab-invalid` listing all errors */
export function parseLesson({
	text: rawText,
	fileName,
	id,
	language,
	labFiles,
	pictureFiles,
	compilePlan,
	services,
	findEarlierQuestion,
}: LessonFile): ParsedLesson {
	const text = substituteNumbers(rawText, readNumberRows(rawText)[0]);
	const source = readLessonSource(text, fileName);
	const head = source.head.data === null ? undefined : readShape(source.head, headSchema, source.head.data, []);
	// Without valid front matter the lab is unknown, so names are not validated.
	const validator = new LabValidator(head === undefined ? undefined : compilePlan, labFiles, services);
	const loaded = loadPictures(source.text, pictureFiles);
	const reader = new LessonReader(source, head ?? { title: "", summary: "", lab: "unknown" }, validator, loaded);
	const { steps, lines, solutionFiles, warnings } = reader.read();
	const [earlierLessonId = "", earlierQuestionId = ""] = head?.repeats?.split(" ") ?? [];
	const earlier = earlierLessonId === "" ? undefined : findEarlierQuestion?.(earlierLessonId, earlierQuestionId);
	if (typeof earlier === "string") source.head.report(["repeats"], earlier);
	checkDiscussionPrompts(source, head?.teacher, steps);
	const experiment = head && readExperiment(source, head, validator);
	source.throwIfAny();
	const {
		title,
		summary,
		lab = "",
		minutes = 10,
		number = null,
		chapter = defaultChapter(steps),
		goals = [],
		terms = {},
		recap,
		lecture,
	} = head as LessonHead;
	const written = {
		id,
		language,
		title,
		minutes,
		chapter,
		number,
		summary,
		steps,
		goals,
		earlier: typeof earlier === "object" ? earlier : null,
		terms,
		...(recap && { recap }),
		...(lecture && { lecture }),
		...(experiment && { experiment }),
	};
	const lesson = {
		...withStoredAddresses(written, loaded.pictures),
		...(validator.labs.size > 0 && { labs: Object.fromEntries(validator.labs) }),
		...picturesUsedBy([steps, head], loaded.pictures),
	};
	checkLimits(source, lesson, lines);
	const solutions = new Map(
		[...solutionFiles].map(([block, names]) => [
			block,
			names.map((name) => ({ fileName: name, code: normaliseSource(labFiles?.[name] ?? "") })),
		]),
	);
	const teacher = head?.teacher ?? null;
	return {
		lesson,
		lab: validator.labId(lab),
		follows: head?.follows,
		claims: reader.claims,
		warnings,
		pictureProblems: loaded.problems,
		lines,
		requiredWords: countRequiredWords(lesson),
		teacher,
		solutions,
	};
}

export const formatWarnings = ({ warnings }: ParsedLesson, fileName: string): readonly string[] =>
	warnings.map(({ line, column, message }) => `${fileName}:${line}:${column}: warning: ${message}`);

const defaultChapter = (steps: readonly LessonStep[]): string =>
	programBlocksOf(steps).length > 0 ? "Exercises" : "More lessons";

/**
 * Validates against the `Lesson` schema, so that any lesson that parses can be displayed.
 * @throws QuorateError `lab-invalid`
 */
function checkLimits(source: LessonSource, parsed: Lesson, lines: readonly (readonly number[])[]): void {
	const { error } = lessonShape.safeParse(parsed);
	const lineStartOffset = (line: number): number =>
		source.text.split("\n", line - 1).reduce((sum, lineText) => sum + lineText.length + 1, 0);
	for (const { path, message } of error?.issues ?? []) {
		const [, stepIndex = 0, , blockIndex = 0] = path.map(Number);
		const field = path.filter((part) => typeof part === "string").at(-1) ?? "lesson";
		source.report(
			lineStartOffset(path[0] === "steps" ? (lines[stepIndex]?.[blockIndex] ?? 1) : 1),
			`${String(field)}: ${message}`,
		);
	}
	source.throwIfAny();
}

function readExperiment(source: LessonSource, head: LessonHead, validator: LabValidator): Lesson["experiment"] {
	if (head.experiment === undefined) return undefined;
	const { text, lab = head.lab, variant = null, parameters = {} } = head.experiment;
	if (lab === undefined) {
		source.head.report(["experiment"], "expected a lab, here or in the head, such as lab: front-door");
		return undefined;
	}
	const setup = { lab: validator.labId(lab), variant, parameters };
	validator.validateFreePlay(setup, (field, message) => source.head.report(["experiment", field], message));
	return { text, ...setup };
}

/** Each discussion prompt must name an existing question. */
function checkDiscussionPrompts(
	{ head }: LessonSource,
	teacher: TeacherNotes | undefined,
	steps: readonly LessonStep[],
): void {
	const questionIds = steps.flatMap(({ blocks }) => blocks.flatMap((block) => ("id" in block ? [block.id] : [])));
	for (const questionId of Object.keys(teacher?.discuss ?? {}))
		if (!questionIds.includes(questionId))
			head.report(
				["teacher", "discuss", questionId],
				`no question is called ${questionId}${suggestionHint(questionId, questionIds)}`,
			);
}

type StepDraft = { heading: string; isOptional: boolean; blocks: LessonBlock[]; lines: number[] };

class LessonReader {
	readonly #source: LessonSource;
	readonly #textReader: TextReader;
	readonly #blockReader: BlockReader;
	readonly #steps: StepDraft[] = [];
	#isInOptionalPart = false;
	/** The offset of the last level of each `program` block, by the block's id. */
	readonly #lastLevelOffsets = new Map<string, number>();
	readonly claims: Claim[] = [];

	constructor(source: LessonSource, head: LessonHead, validator: LabValidator, pictures: LoadedPictures) {
		this.#source = source;
		this.#textReader = new TextReader(source, head, validator, pictures);
		this.#blockReader = new BlockReader({
			source,
			head,
			validator,
			textReader: this.#textReader,
			addClaim: (condition, at) => this.#addClaim(condition, at),
			amendLastBlock: (amend) => this.#amendLastBlock(amend),
			addLevel: (level, at) => this.#addLevel(level, at),
		});
	}

	read(): {
		readonly steps: readonly LessonStep[];
		readonly lines: ParsedLesson["lines"];
		readonly warnings: ParsedLesson["warnings"];
		readonly solutionFiles: ReadonlyMap<string, readonly string[]>;
	} {
		const { body, report } = this.#source;
		let prose: MarkdownNode[] = [];
		const flushProse = (): void => {
			if (prose.length > 0) this.#addProse(prose);
			prose = [];
		};
		for (const node of body) {
			const directive = toDirective(node, this.#source.text);
			if (directive === undefined && node.type !== "heading") {
				prose.push(node);
				continue;
			}
			flushProse();
			if (directive === undefined) this.#beginStep(node as Extract<MarkdownNode, { type: "heading" }>);
			else {
				const block = this.#blockReader.read(directive);
				if (block !== undefined) this.#addBlock(block, directive.at);
			}
		}
		flushProse();
		if (this.#steps.length === 0)
			report(
				Math.max(0, this.#source.text.trimEnd().length - 1),
				"expected a step, which begins with a heading such as ## What will happen?",
			);
		if (this.#steps.length > lessonLimits.steps) report(0, `expected at most ${lessonLimits.steps} steps`);
		const solutionFiles = this.#blockReader.finish();
		this.#checkLevels();
		this.#textReader.checkHead();
		return {
			warnings: this.#textReader.warnings.list(),
			steps: this.#steps.map(({ heading, isOptional, blocks }) => ({ heading, isOptional, blocks })),
			lines: this.#steps.map(({ lines }) => lines),
			solutionFiles,
		};
	}

	// --- steps and texts

	#beginStep(node: Extract<MarkdownNode, { type: "heading" }>): void {
		const { at, end } = rangeOf(node);
		const heading = this.#textReader.readMarkdown(at, end).replace(/^#+\s*/, "");
		if (node.depth === 1 && this.#steps.length === 0)
			this.#source.report(
				at,
				"the title stands in the head; type ## for a step (# begins the part for those who have time left)",
			);
		if (node.depth === 1) this.#isInOptionalPart = true;
		if (node.depth > 2)
			this.#source.report(at, "expected ## for a step, or # for the part for those who have time left");
		this.#steps.push({ heading, isOptional: this.#isInOptionalPart, blocks: [], lines: [] });
	}

	#addProse(nodes: readonly MarkdownNode[]): void {
		const first = rangeOf(nodes[0] as MarkdownNode);
		const last = rangeOf(nodes.at(-1) as MarkdownNode);
		const rawText = this.#source.text.slice(first.at, last.end);
		const malformed = findMalformedDirective(rawText, [...leafNames, ...containerNames]);
		if (malformed !== undefined) this.#source.report(first.at + malformed.at, malformed.message);
		if (nodes[0]?.type === "list")
			this.#textReader.warnings.add(
				first.at,
				"the first item is shown as a paragraph; write a sentence before the list",
			);
		this.#addBlock({ kind: "text", text: this.#textReader.readMarkdown(first.at, last.end) }, first.at);
	}

	#addBlock(block: LessonBlock, at: number): void {
		const step = this.#steps.at(-1);
		if (step === undefined) {
			this.#source.report(at, "expected a heading such as ## What will happen? before this");
			return;
		}
		const lastKind = step.blocks.at(-1)?.kind;
		if (lastKind === "run" || lastKind === "continue" || lastKind === "compare")
			this.#source.report(
				at,
				`a step ends where its run goes on; begin the next one with a heading such as ## What happened? before this`,
			);
		if (isOptionalStage(block) && !step.isOptional)
			this.#source.report(at, "an optional stage belongs in the extra part; begin its step with # instead of ##");
		const conflict = findDrawingConflict(step.blocks, block);
		if (conflict !== undefined) this.#source.report(at, `${conflict}; begin a new step with a heading before this`);
		if (step.blocks.length === lessonLimits.blocks)
			this.#source.report(at, `expected at most ${lessonLimits.blocks} texts and directives in a step`);
		step.blocks.push(block);
		step.lines.push(this.#lineNumberAt(at));
	}

	#amendLastBlock(amend: (block: LessonBlock | undefined) => LessonBlock | undefined): void {
		const blocks = this.#steps.at(-1)?.blocks ?? [];
		const amended = amend(blocks.at(-1));
		if (amended !== undefined) blocks[blocks.length - 1] = amended;
	}

	#addLevel(level: Level, at: number): void {
		const blocks = this.#steps.at(-1)?.blocks ?? [];
		const program = blocks.at(-1);
		if (program?.kind !== "program") {
			this.#source.report(at, "expected :::level directly after the end of :::program or of another level");
			return;
		}
		if (isDesign(program)) {
			this.#source.report(at, 'a design always has the same four levels; give it weights="1 1 1 1" instead');
			return;
		}
		const { levels = [] } = program;
		const problem = findOrderProblem(levels, level);
		if (problem !== undefined) this.#source.report(at, problem);
		blocks[blocks.length - 1] = { ...program, levels: [...levels, level] };
		this.#lastLevelOffsets.set(program.id, at);
	}

	#checkLevels(): void {
		for (const { id, levels } of programBlocksOf(this.#steps)) {
			const problem = levels && findEndProblem(levels);
			if (problem !== undefined) this.#source.report(required(this.#lastLevelOffsets.get(id), "a level"), problem);
		}
	}

	#addClaim(condition: string, at: number): void {
		this.claims.push({
			condition: this.#textReader.expandNamedValue(condition),
			line: this.#lineNumberAt(at),
			step: this.#steps.length - 1,
			block: this.#steps.at(-1)?.blocks.length ?? 0,
		});
	}

	#lineNumberAt(at: number): number {
		return this.#source.text.slice(0, at).split("\n").length;
	}
}
