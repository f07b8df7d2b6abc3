/**
 * Reads the file of a lesson (docs/lesson-format.md). Every mistake is reported at once, with its line and column and what
 * was expected. With `planOf`, names of labs, variants, nodes and facts, commands and expressions are checked against the
 * lab that runs at this point of the lesson. Runs nothing. Pure.
 */
import { readShape } from "../lab/shape.ts";
import { suggestionHint } from "../nearest.ts";
import { BlockReader } from "./block-reader.ts";
import { containerNames, headSchema, type LessonHead, leafNames } from "./directives.ts";
import { type LabFiles, LabNames, type PlanOf } from "./lab-names.ts";
import { type Lesson, type LessonBlock, type LessonStep, lessonLimits, lesson as lessonShape } from "./lesson.ts";
import { directiveOf, type LessonSource, type MarkdownNode, missedDirective, rangeOf, readLessonSource } from "./lesson-source.ts";
import { numbersIn, withNumbers } from "./numbers.ts";
import { requiredWordsOf } from "./required-words.ts";
import type { TeacherNotes } from "./teacher-notes.ts";
import { TextReader } from "./text-reader.ts";

export interface Claim {
	readonly condition: string;
	readonly line: number;
	readonly step: number;
	readonly block: number;
}

/** A question of another lesson, or why there is none. */
export type EarlierOf = (lesson: string, question: string) => NonNullable<Lesson["earlier"]> | string;

export interface LessonFile {
	readonly text: string;
	/** For messages only. */
	readonly fileName: string;
	readonly id: string;
	readonly language: string;
	readonly labFiles?: LabFiles | undefined;
	/** Makes the plan of a run; left out: names are not checked. */
	readonly planOf?: PlanOf | undefined;
	/** Left out: a question from an earlier lesson is left out, too. */
	readonly earlierOf?: EarlierOf | undefined;
}

export interface ParsedLesson {
	readonly lesson: Lesson;
	/** The lab of its head; empty if only its runs name labs. */
	readonly lab: string;
	/** What the text says of the run, to be tested: it must be true where the block `block` of the step `step` would follow. */
	readonly claims: readonly Claim[];
	/** Where each block begins: lines by step and block. */
	readonly lines: readonly (readonly number[])[];
	/** Words that a student reads before the optional part. */
	readonly requiredWords: number;
	/** Not part of the lesson: no window of a student gets it. */
	readonly teacher: TeacherNotes | null;
}

/** @throws QuorateError `lab-invalid` with every mistake */
export function parseLesson({ text: written, fileName, id, language, labFiles, planOf, earlierOf }: LessonFile): ParsedLesson {
	const text = withNumbers(written, numbersIn(written)[0]);
	const source = readLessonSource(text, fileName);
	const head = source.head.data === null ? undefined : readShape(source.head, headSchema, source.head.data, []);
	// Without its head nothing is known of the lab, so no name can be wrong.
	const names = new LabNames(head === undefined ? undefined : planOf, labFiles);
	const reader = new LessonReader(source, head ?? { title: "", summary: "", lab: "unknown" }, names);
	const { steps, lines } = reader.read();
	const [otherLesson = "", question = ""] = head?.repeats?.split(" ") ?? [];
	const earlier = otherLesson === "" ? undefined : earlierOf?.(otherLesson, question);
	if (typeof earlier === "string") source.head.report(["repeats"], earlier);
	checkDiscussed(source, head?.teacher, steps);
	source.throwIfAny();
	const { title, summary, lab = "", minutes = 10, number = null, chapter = "More lessons", goals = [], terms = {}, recap } = head as LessonHead;
	const lesson = {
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
		...(names.labs.size > 0 && { labs: Object.fromEntries(names.labs) }),
	};
	checkLimits(source, lesson, lines);
	return { lesson, lab: names.labId(lab), claims: reader.claims, lines, requiredWords: requiredWordsOf(lesson), teacher: head?.teacher ?? null };
}

/** The window takes only what has this shape: a file that passes here can be shown. @throws QuorateError `lab-invalid` */
function checkLimits(source: LessonSource, written: Lesson, lines: readonly (readonly number[])[]): void {
	const { error } = lessonShape.safeParse(written);
	const offsetOf = (line: number): number => source.text.split("\n", line - 1).reduce((sum, one) => sum + one.length + 1, 0);
	for (const { path, message } of error?.issues ?? []) {
		const [, step = 0, , block = 0] = path.map(Number);
		const field = path.filter((part) => typeof part === "string").at(-1) ?? "lesson";
		source.report(offsetOf(path[0] === "steps" ? (lines[step]?.[block] ?? 1) : 1), `${String(field)}: ${message}`);
	}
	source.throwIfAny();
}

/** What is discussed belongs to a question. */
function checkDiscussed({ head }: LessonSource, teacher: TeacherNotes | undefined, steps: readonly LessonStep[]): void {
	const questions = steps.flatMap(({ blocks }) => blocks.flatMap((block) => ("id" in block ? [block.id] : [])));
	for (const name of Object.keys(teacher?.discuss ?? {}))
		if (!questions.includes(name)) head.report(["teacher", "discuss", name], `no question is called ${name}${suggestionHint(name, questions)}`);
}

type Draft = { heading: string; isOptional: boolean; blocks: LessonBlock[]; lines: number[] };

class LessonReader {
	readonly #source: LessonSource;
	readonly #texts: TextReader;
	readonly #blocks: BlockReader;
	readonly #steps: Draft[] = [];
	#isOptional = false;
	readonly claims: Claim[] = [];

	constructor(source: LessonSource, head: LessonHead, names: LabNames) {
		this.#source = source;
		this.#texts = new TextReader(source, head, names);
		this.#blocks = new BlockReader({ source, head, names, texts: this.#texts, claim: (condition, at) => this.#claim(condition, at) });
	}

	read(): { readonly steps: readonly LessonStep[]; readonly lines: readonly (readonly number[])[] } {
		const { body, report } = this.#source;
		let prose: MarkdownNode[] = [];
		const endProse = (): void => {
			if (prose.length > 0) this.#prose(prose);
			prose = [];
		};
		for (const node of body) {
			const directive = directiveOf(node, this.#source.text);
			if (directive === undefined && node.type !== "heading") {
				prose.push(node);
				continue;
			}
			endProse();
			if (directive === undefined) this.#begin(node as Extract<MarkdownNode, { type: "heading" }>);
			else {
				const block = this.#blocks.read(directive);
				if (block !== undefined) this.#add(block, directive.at);
			}
		}
		endProse();
		if (this.#steps.length === 0)
			report(Math.max(0, this.#source.text.trimEnd().length - 1), "expected a step, which begins with a heading such as ## What will happen?");
		if (this.#steps.length > lessonLimits.steps) report(0, `expected at most ${lessonLimits.steps} steps`);
		this.#blocks.end();
		return { steps: this.#steps.map(({ heading, isOptional, blocks }) => ({ heading, isOptional, blocks })), lines: this.#steps.map(({ lines }) => lines) };
	}

	// --- steps and texts

	#begin(node: Extract<MarkdownNode, { type: "heading" }>): void {
		const { at, end } = rangeOf(node);
		const heading = this.#texts.markdown(at, end).replace(/^#+\s*/, "");
		if (node.depth === 1 && this.#steps.length === 0)
			this.#source.report(at, "the title stands in the head; type ## for a step (# begins the part for those who have time left)");
		if (node.depth === 1) this.#isOptional = true;
		if (node.depth > 2) this.#source.report(at, "expected ## for a step, or # for the part for those who have time left");
		this.#steps.push({ heading, isOptional: this.#isOptional, blocks: [], lines: [] });
	}

	#prose(nodes: readonly MarkdownNode[]): void {
		const [first, last] = [rangeOf(nodes[0] as MarkdownNode), rangeOf(nodes.at(-1) as MarkdownNode)];
		const written = this.#source.text.slice(first.at, last.end);
		const missed = missedDirective(written, [...leafNames, ...containerNames]);
		if (missed !== undefined) this.#source.report(first.at + missed.at, missed.message);
		this.#add({ kind: "text", text: this.#texts.markdown(first.at, last.end) }, first.at);
	}

	#add(block: LessonBlock, at: number): void {
		const step = this.#steps.at(-1);
		if (step === undefined) {
			this.#source.report(at, "expected a heading such as ## What will happen? before this");
			return;
		}
		const last = step.blocks.at(-1)?.kind;
		if (last === "run" || last === "continue" || last === "compare")
			this.#source.report(at, `a step ends where its run goes on; begin the next one with a heading such as ## What happened? before this`);
		if (step.blocks.length === lessonLimits.blocks) this.#source.report(at, `expected at most ${lessonLimits.blocks} texts and directives in a step`);
		step.blocks.push(block);
		step.lines.push(this.#lineAt(at));
	}

	#claim(condition: string, at: number): void {
		this.claims.push({
			condition: this.#texts.expressionOf(condition),
			line: this.#lineAt(at),
			step: this.#steps.length - 1,
			block: this.#steps.at(-1)?.blocks.length ?? 0,
		});
	}

	#lineAt(at: number): number {
		return this.#source.text.slice(0, at).split("\n").length;
	}
}
