/**
 * Converts the directives of a lesson file into blocks, the elements of a lesson step (questions, tasks, run buttons,
 * drawings). A leaf directive is one line (`::run[Start]{until=5s}`); a container directive (`:::choice`) has a body.
 * Checks a directive's form, and passes it to the reader for its name. See docs/reference/lesson-format.md. Pure.
 */

import { suggestionHint } from "../../../../shared/text/nearest.ts";
import type { LessonBlock } from "../../lesson.ts";
import type { Level } from "../../level.ts";
import type { ClaimSink } from "../../questions/question-kind.ts";
import { isQuestionKind, kindOf } from "../../questions/question-kinds.ts";
import { type ContainerName, containerNames, type LeafName, leafNames } from "../directives.ts";
import type { Directive } from "../lesson-source.ts";
import { DirectiveReader, type LessonContext } from "./directive-reader.ts";
import { ExerciseReader } from "./exercise-reader.ts";
import { PredictionReader } from "./prediction-reader.ts";
import { addDeadEnd, addRemark } from "./response-lines.ts";
import { readChart, readCompare, readContinue, readRun, readShow } from "./run-blocks.ts";
import { readTask, readTry } from "./task-blocks.ts";
import { readWalkthrough } from "./walkthrough-reader.ts";

export interface BlockReaderDependencies extends LessonContext {
	readonly addClaim: ClaimSink;
	/** Replaces the step's last block with the result of `amend`, unless that is undefined. */
	amendLastBlock(amend: (block: LessonBlock | undefined) => LessonBlock | undefined): void;
	/** Attaches a level to the `program` block that precedes this offset of the file. */
	addLevel(level: Level, at: number): void;
}

function findFormProblem({ name, isContainer, at, end }: Directive, text: string): string | undefined {
	const [validNames, wrongFormNames] = isContainer ? [containerNames, leafNames] : [leafNames, containerNames];
	if ((wrongFormNames as readonly string[]).includes(name))
		return isContainer
			? `type ::${name} with two colons; it has no text below it`
			: `type :::${name} with three colons, then its text, then a line with :::`;
	if (!(validNames as readonly string[]).includes(name))
		return `unknown directive "${name}"${suggestionHint(name, [...leafNames, ...containerNames])}`;
	if (isContainer && !/(^|\n)[ \t]*:::+[ \t]*$/.test(text.slice(at, end)))
		return "expected a line with ::: where this ends";
	return undefined;
}

function readClaim(reader: DirectiveReader, addClaim: ClaimSink): undefined {
	const attributes = reader.readAttributes("claim");
	if (attributes === undefined) return;
	reader.requireRun();
	reader.textReader.validateCondition(attributes.condition, reader.attributeReporter("condition"));
	addClaim(attributes.condition, reader.directive.at);
}

export class BlockReader {
	readonly #dependencies: BlockReaderDependencies;
	readonly #questionKinds = new Map<string, string>();
	readonly #predictions = new PredictionReader(this.#questionKinds);
	readonly #exercises = new ExerciseReader();

	constructor(dependencies: BlockReaderDependencies) {
		this.#dependencies = dependencies;
	}

	/** @returns undefined after an error, and for a claim, a dead end, a remark or a level, which are not blocks */
	read(directive: Directive): LessonBlock | undefined {
		const reader = new DirectiveReader(directive, this.#dependencies, this.#questionKinds);
		const problem = findFormProblem(directive, reader.source.text);
		if (problem === undefined) return this.#readAs(directive.name as LeafName | ContainerName, reader);
		reader.report(problem);
		return undefined;
	}

	/**
	 * Call after the last directive.
	 * @returns the names of the solution files of each `program` block that has any
	 */
	finish(): ReadonlyMap<string, readonly string[]> {
		this.#predictions.reportMissingResults(this.#dependencies.source);
		return this.#exercises.solutionFiles;
	}

	#readAs(name: LeafName | ContainerName, reader: DirectiveReader): LessonBlock | undefined {
		const { addClaim, amendLastBlock, addLevel } = this.#dependencies;
		if (isQuestionKind(name)) return kindOf({ kind: name }).read(reader, addClaim);
		switch (name) {
			case "run":
				return readRun(reader);
			case "continue":
				return readContinue(reader);
			case "compare":
				return readCompare(reader);
			case "show":
				return readShow(reader);
			case "chart":
				return readChart(reader);
			case "walkthrough":
				return readWalkthrough(reader);
			case "note":
				reader.readAttributes(name);
				return { kind: "note", title: reader.readLabel("Textbook and reality"), text: reader.readBody() };
			case "claim":
				return readClaim(reader, addClaim);
			case "predict":
				return this.#predictions.readPrediction(reader);
			case "result":
				return this.#predictions.readResult(reader, addClaim);
			case "wait":
			case "task":
				return readTask(reader, name);
			case "try":
				return readTry(reader);
			case "stuck":
			case "remark":
			case "hint":
				amendLastBlock((block) => (name === "stuck" ? addDeadEnd : addRemark)(reader, block));
				return undefined;
			case "program":
				return this.#exercises.readProgram(reader);
			case "design":
				return this.#exercises.readDesign(reader);
			case "level": {
				const level = this.#exercises.readLevel(reader);
				if (level !== undefined) addLevel(level, reader.directive.at);
				return undefined;
			}
		}
	}
}
