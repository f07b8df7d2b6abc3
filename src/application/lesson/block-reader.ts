/**
 * Converts the directives of a lesson file into blocks, the elements of a lesson step (questions, tasks, run buttons,
 * drawings). A leaf directive is one line (`::run[Start]{until=5s}`); a container directive (`:::choice`) has a body.
 * Validates node names, commands and expressions against the simulated lab, and reports errors at their file offset
 * (`at`). See docs/reference/lesson-format.md. Pure.
 */
import type { EventKind } from "../../shared/events/event-schema.ts";
import { readShape } from "../../shared/lab/shape.ts";
import type { Plan } from "../../shared/plan/plan.ts";
import { suggestionHint } from "../../shared/text/nearest.ts";
import { type ContainerParts, readOptions, splitContainer } from "./container-parts.ts";
import { parseDelayedCommand } from "./delay.ts";
import {
	type AttributesOf,
	type ContainerName,
	containerNames,
	containerSchemas,
	type LeafName,
	type LessonHead,
	leafNames,
	leafSchemas,
} from "./directives.ts";
import { conditionParts } from "./expressions.ts";
import type { LabValidator, RunSetup } from "./lab-validator.ts";
import { type DeclaredDeadEnd, type LessonBlock, lessonLimits } from "./lesson.ts";
import { attributesSource, attributeValueOffset, type Directive, type LessonSource, rangeOf } from "./lesson-source.ts";
import { findPlaceholders } from "./lesson-text.ts";
import type { Level } from "./level.ts";
import { resolveLevelTest } from "./level-reader.ts";
import { parametersWithValue } from "./parameter-value.ts";
import type { TextReader } from "./text-reader.ts";
import { lessonViews } from "./views.ts";

export interface BlockReaderDependencies {
	readonly source: LessonSource;
	/** The lesson's YAML front matter. */
	readonly head: LessonHead;
	readonly validator: LabValidator;
	readonly textReader: TextReader;
	/**
	 * Records a claim: a condition that the run must satisfy at this offset of the file. `quorate lessons` verifies it.
	 */
	addClaim(condition: string, at: number): void;
	/** Attaches a dead end to the task that precedes this offset of the file. */
	addDeadEnd(deadEnd: DeclaredDeadEnd, at: number): void;
	/** Attaches a level to the `program` block that precedes this offset of the file. */
	addLevel(level: Level, at: number): void;
}

export class BlockReader {
	readonly #source: LessonSource;
	readonly #head: LessonHead;
	readonly #validator: LabValidator;
	readonly #textReader: TextReader;
	readonly #addClaim: BlockReaderDependencies["addClaim"];
	readonly #addDeadEnd: BlockReaderDependencies["addDeadEnd"];
	readonly #addLevel: BlockReaderDependencies["addLevel"];
	/** The lab of the latest `program` block, for its levels. */
	#exercise: { readonly setup: RunSetup; readonly plan: Plan | undefined } | undefined;
	readonly #questionKindById = new Map<string, LessonBlock["kind"]>();
	/** Ids of the predictions that have a `result` block. */
	readonly #predictionsWithResult = new Set<string>();
	/** The `check` condition of each prediction. It becomes a claim at the prediction's `result` block. */
	readonly #predictionChecks = new Map<string, string>();

	/** The name of the solution file of each `program` block that has one. */
	readonly solutionFiles = new Map<string, string>();

	constructor({ source, head, validator, textReader, addClaim, addDeadEnd, addLevel }: BlockReaderDependencies) {
		this.#source = source;
		this.#head = head;
		this.#validator = validator;
		this.#textReader = textReader;
		this.#addClaim = addClaim;
		this.#addDeadEnd = addDeadEnd;
		this.#addLevel = addLevel;
	}

	/** Call after the last directive. Reports each prediction (`predict` block) whose outcome no `result` block shows. */
	finish(): void {
		const { report, text } = this.#source;
		for (const [id, kind] of this.#questionKindById)
			if (kind === "predict" && !this.#predictionsWithResult.has(id))
				report(text.indexOf(`#${id}`), `the result of this prediction is never shown; add :::result{of=${id}}`);
	}

	/** @returns undefined after an error, and for a claim, a dead end or a level, which are not blocks */
	read(directive: Directive): LessonBlock | undefined {
		const { name, isContainer, at } = directive;
		const [validNames, wrongFormNames] = isContainer ? [containerNames, leafNames] : [leafNames, containerNames];
		const { report, text } = this.#source;
		if ((wrongFormNames as readonly string[]).includes(name))
			report(
				at,
				isContainer
					? `type ::${name} with two colons; it has no text below it`
					: `type :::${name} with three colons, then its text, then a line with :::`,
			);
		else if (!(validNames as readonly string[]).includes(name))
			report(at, `unknown directive "${name}"${suggestionHint(name, [...leafNames, ...containerNames])}`);
		else if (isContainer && !/(^|\n)[ \t]*:::+[ \t]*$/.test(text.slice(at, directive.end)))
			report(at, "expected a line with ::: where this ends");
		else if (isContainer) return this.#readContainer(name as ContainerName, directive);
		else return this.#readLeaf(name as LeafName, directive);
		return undefined;
	}

	/**
	 * Validates a directive's attributes against its schema, and registers its question id. Undefined if they are
	 * invalid.
	 */
	#readAttributes<Name extends LeafName | ContainerName>(
		name: Name,
		directive: Directive,
	): AttributesOf<Name> | undefined {
		const schema = { ...leafSchemas, ...containerSchemas }[name];
		const attributes = readShape(attributesSource(directive, this.#source), schema, directive.attributes, []) as
			| AttributesOf<Name>
			| undefined;
		const id = (attributes as { readonly id?: string } | undefined)?.id;
		if (id === undefined || name === "level") return attributes;
		if (this.#questionKindById.has(id)) this.#source.report(directive.at, `there is another question called ${id}`);
		this.#questionKindById.set(id, name as LessonBlock["kind"]);
		return attributes;
	}

	/** Returns an error reporter whose positions are relative to an attribute's value, or to `part` within it. */
	#attributeReporter(directive: Directive, name: string, part = ""): (position: number, message: string) => void {
		const { text, report } = this.#source;
		const at = attributeValueOffset(directive, name, text);
		const partOffset = part === "" ? 0 : Math.max(0, text.slice(at, directive.end).indexOf(part));
		return (position, message) => report(at + partOffset + position, message);
	}

	#readLabel({ label, at, name }: Directive, example: string): string {
		if (label.trim() === "") this.#source.report(at, `expected a text in brackets, such as ::${name}[${example}]`);
		return this.#textReader.readPlainText(label);
	}

	/** The lab setup for a directive that starts a run: its attributes, with defaults from the front matter. */
	#resolveSetup(
		directive: Directive,
		attributes: Omit<AttributesOf<"run">, "until">,
	): RunSetup & { readonly seed: number | null } {
		const { lab, variant, parameters, seed } = this.#head;
		const isOtherLab = attributes.lab !== undefined && attributes.lab !== lab;
		if (attributes.lab === undefined && lab === undefined)
			this.#source.report(directive.at, "expected a lab, here or in the head, such as lab: front-door");
		return {
			lab: this.#validator.labId(attributes.lab ?? lab ?? ""),
			variant: attributes.variant ?? (isOtherLab ? null : (variant ?? null)),
			parameters: { ...(isOtherLab ? {} : parameters), ...attributes.parameters },
			seed: attributes.seed ?? seed ?? null,
			commands: attributes.commands ?? [],
		};
	}

	/** Reports a setup error at the directive's attribute if it has one, otherwise in the front matter. */
	#setupReporter(directive: Directive): (part: string, message: string) => void {
		return (part, message) => {
			const isInDirective = part === "until" || part === "commands" || Object.hasOwn(directive.attributes, part);
			if (isInDirective) this.#attributeReporter(directive, part)(0, message);
			else this.#source.head.report([part], message);
		};
	}

	/** When a run pauses: at time `until`, or earlier at the given event. */
	#stopCondition({
		until,
		event,
		node,
	}: {
		readonly until: number;
		readonly event?: string | undefined;
		readonly node?: string | undefined;
	}) {
		return {
			untilUs: until,
			waitFor: event === undefined ? null : ({ kind: "event", event: event as EventKind, node: node ?? null } as const),
		};
	}

	#readLeaf(name: LeafName, directive: Directive): LessonBlock | undefined {
		switch (name) {
			case "run": {
				const button = this.#readLabel(directive, "Start");
				const attributes = this.#readAttributes("run", directive);
				if (attributes === undefined) {
					this.#validator.startInvalidRun();
					return undefined;
				}
				const setup = this.#resolveSetup(directive, attributes);
				this.#validator.startRun(setup, attributes.until, this.#setupReporter(directive));
				return { kind: "run", button, ...setup, ...this.#stopCondition(attributes) };
			}
			case "continue": {
				const button = this.#readLabel(directive, "Crash web-3");
				const attributes = this.#readAttributes("continue", directive);
				if (attributes === undefined) return undefined;
				this.#requireRun(directive);
				const { commands = [], until } = attributes;
				for (const commandLine of commands)
					this.#validator.validateCommand(commandLine, this.#attributeReporter(directive, "commands", commandLine));
				this.#validator.advanceTo(until, this.#attributeReporter(directive, "until"));
				return { kind: "continue", button, commands, ...this.#stopCondition(attributes) };
			}
			case "show": {
				const heading = this.#readLabel(directive, "Each server is less than half busy");
				const attributes = this.#readAttributes("show", directive);
				if (attributes === undefined) return undefined;
				const { view = "topology", highlight = [], hide = [] } = attributes;
				if (!lessonViews.includes(view))
					this.#attributeReporter(directive, "view")(0, `unknown view "${view}"${suggestionHint(view, lessonViews)}`);
				for (const nodesOrLink of highlight)
					this.#validator.validateNodesOrLink(
						nodesOrLink,
						this.#attributeReporter(directive, "highlight", nodesOrLink),
					);
				for (const nodesOrLink of hide)
					this.#validator.validateNodesOrLink(nodesOrLink, this.#attributeReporter(directive, "hide", nodesOrLink));
				return { kind: "show", view, heading, series: [], highlight, hide };
			}
			case "claim": {
				const attributes = this.#readAttributes("claim", directive);
				if (attributes === undefined) return undefined;
				this.#requireRun(directive);
				this.#textReader.validateCondition(attributes.condition, this.#attributeReporter(directive, "condition"));
				this.#addClaim(attributes.condition, directive.at);
				return undefined;
			}
			case "stuck": {
				const text = this.#readLabel(directive, "web-2 has crashed, so it cannot be resumed.");
				for (const { expression, at } of findPlaceholders(directive.label))
					this.#textReader.validateValue(expression, this.#source.text.indexOf("[", directive.at) + 1 + at);
				const attributes = this.#readAttributes("stuck", directive);
				if (attributes === undefined) return undefined;
				this.#addDeadEnd({ condition: this.#readGoalCondition(directive, attributes.condition), text }, directive.at);
				return undefined;
			}
			case "compare": {
				const button = this.#readLabel(directive, "Compare");
				const attributes = this.#readAttributes("compare", directive);
				if (attributes === undefined) return undefined;
				this.#requireRun(directive);
				const setup = this.#resolveSetup(directive, attributes);
				this.#validator.validateOtherRun(setup, this.#setupReporter(directive));
				return {
					kind: "compare",
					button,
					heading: attributes.heading ?? "",
					...setup,
					...this.#stopCondition(attributes),
				};
			}
		}
	}

	#requireRun({ at, name }: Directive): void {
		if (!this.#validator.hasRun) this.#source.report(at, `expected ::run before ::${name}`);
	}

	#readContainer(name: ContainerName, directive: Directive): LessonBlock | undefined {
		const { at, label } = directive;
		if (name === "note") {
			this.#readAttributes(name, directive);
			return {
				kind: "note",
				title: this.#readLabel(directive, "Textbook and reality"),
				text: this.#readBody(directive),
			};
		}
		if (name === "result") {
			const { of = "" } = this.#readAttributes(name, directive) ?? {};
			const predictionIds = [...this.#questionKindById].flatMap(([id, kind]) => (kind === "predict" ? [id] : []));
			if (of !== "" && !predictionIds.includes(of))
				this.#attributeReporter(directive, "of")(
					0,
					`no prediction before this is called ${of}${suggestionHint(of, predictionIds)}`,
				);
			this.#predictionsWithResult.add(of);
			const condition = this.#predictionChecks.get(of);
			if (condition !== undefined) this.#addClaim(condition, at);
			return { kind: "result", of, happened: this.#readBody(directive) };
		}
		if (name === "try") return this.#readTry(directive);
		if (name === "level") {
			this.#readLevel(directive);
			return undefined;
		}
		const parts = splitContainer(directive, this.#source, this.#textReader);
		if (name === "chart") return this.#readChart(directive, parts);
		const hasGoal = name === "wait" || name === "task";
		if (parts.text === "" && !hasGoal) this.#source.report(at, "expected a question");
		if (label !== "") this.#source.report(at, `"${label}" belongs into the text below`);
		const itemTexts = parts.items.map((item) => item.text);
		switch (name) {
			case "predict": {
				const attributes = this.#readAttributes(name, directive);
				if (attributes?.check !== undefined) {
					this.#textReader.validateCondition(attributes.check, this.#attributeReporter(directive, "check"));
					this.#predictionChecks.set(attributes.id, attributes.check);
				}
				return (
					attributes && {
						kind: "predict",
						id: attributes.id,
						text: parts.text,
						options: readOptions(this.#source, { at, items: parts.items, rightMax: 1 }),
					}
				);
			}
			case "choice": {
				const attributes = this.#readAttributes(name, directive);
				const options = readOptions(this.#source, { at, items: parts.items, rightMax: lessonLimits.options });
				if (attributes?.check !== undefined) {
					this.#textReader.validateCondition(attributes.check, this.#attributeReporter(directive, "check"));
					this.#addClaim(attributes.check, at);
				}
				const severalRight = options.filter(({ isRight }) => isRight).length > 1;
				return attributes && { kind: "choice", id: attributes.id, text: parts.text, severalRight, options };
			}
			case "number": {
				const attributes = this.#readAttributes(name, directive);
				if (attributes === undefined) return undefined;
				const answer = this.#textReader.expandNamedValue(attributes.answer);
				if (!/^[+-]?\d+(\.\d+)?$/.test(answer))
					this.#textReader.validateValue(
						attributes.answer,
						attributeValueOffset(directive, "answer", this.#source.text),
					);
				return {
					kind: "number",
					id: attributes.id,
					text: parts.text,
					answer,
					tolerance: attributes.tolerance ?? 0,
					unit: attributes.unit ?? "",
					feedback: parts.quote,
				};
			}
			case "order": {
				const attributes = this.#readAttributes(name, directive);
				if (parts.items.length < 2)
					this.#source.report(at, "expected a list in the right order, with at least two entries");
				return (
					attributes && { kind: "order", id: attributes.id, text: parts.text, items: itemTexts, feedback: parts.quote }
				);
			}
			case "write": {
				const attributes = this.#readAttributes(name, directive);
				if (parts.quote === "") this.#source.report(at, "expected a model answer: lines that begin with >");
				return (
					attributes && {
						kind: "write",
						id: attributes.id,
						text: parts.text,
						start: attributes.start ?? "",
						model: parts.quote,
						criteria: itemTexts,
					}
				);
			}
			case "program": {
				const attributes = this.#readAttributes(name, directive);
				if (attributes === undefined) return undefined;
				const { commands, ...setup } = this.#resolveSetup(directive, attributes);
				const runSetup = { ...setup, commands };
				const plan = this.#validator.validateExercise(runSetup, attributes, this.#setupReporter(directive));
				this.#exercise = { setup: runSetup, plan };
				if (attributes.solution !== undefined) this.solutionFiles.set(attributes.id, attributes.solution);
				return {
					kind: "program",
					id: attributes.id,
					text: parts.text,
					...setup,
					file: attributes.file,
					hints: itemTexts,
					feedback: parts.quote,
				};
			}
			case "select": {
				const attributes = this.#readAttributes(name, directive);
				if (attributes === undefined) return undefined;
				this.#requireRun(directive);
				this.#validator.validateSelection(attributes.condition, this.#attributeReporter(directive, "condition"));
				return {
					kind: "select",
					id: attributes.id,
					text: parts.text,
					condition: attributes.condition,
					hints: itemTexts,
					feedback: parts.quote,
				};
			}
			case "wait":
			case "task": {
				const attributes = this.#readAttributes(name, directive);
				if (attributes === undefined) return undefined;
				this.#requireRun(directive);
				const { solution, turn } = attributes;
				const condition = this.#readGoalCondition(directive, attributes.condition);
				if (solution.length === 0)
					this.#attributeReporter(directive, "solution")(
						0,
						"expected the commands that reach the goal, such as crash web-1; crash web-2",
					);
				for (const line of solution)
					this.#validator.validateCommand(
						parseDelayedCommand(line).command,
						this.#attributeReporter(directive, "solution", parseDelayedCommand(line).command),
					);
				this.#validator.markTimeUnknown();
				const goal = {
					text: parts.text,
					condition,
					hints: itemTexts,
					solution,
					...(turn === undefined ? {} : { turnUs: turn }),
				};
				return "id" in attributes
					? { kind: "task", id: attributes.id, ...goal, feedback: parts.quote }
					: { kind: "wait", ...goal, ...(parts.quote !== "" && { feedback: parts.quote }) };
			}
		}
	}

	/**
	 * Validates each semicolon-separated part of a task's goal, and expands the value names that the front matter
	 * defines.
	 */
	#readGoalCondition(directive: Directive, rawText: string): string {
		const parts = conditionParts(rawText);
		for (const part of parts)
			this.#textReader.validateCondition(part, this.#attributeReporter(directive, "condition", part));
		return parts.map((part) => this.#textReader.expandNamedValue(part)).join("; ");
	}

	/**
	 * Reads a `try` block, in which the student tests values for a lab parameter. Later blocks are validated against the
	 * run that uses the solution's value.
	 */
	#readTry(directive: Directive): LessonBlock | undefined {
		const button = this.#readLabel(directive, "Test it");
		const attributes = this.#readAttributes("try", directive);
		if (attributes === undefined) {
			this.#validator.startInvalidRun();
			return undefined;
		}
		const { id, parameter, unit = "", solution, step = null, shows = "" } = attributes;
		const setup = this.#resolveSetup(directive, attributes);
		const report = this.#setupReporter(directive);
		const parameters = parametersWithValue({ ...setup, parameter, unit }, solution);
		this.#validator.startRun({ ...setup, parameters }, attributes.until, (part, message) =>
			part === "parameters" ? this.#attributeReporter(directive, "parameter")(0, message) : report(part, message),
		);
		if (step === 0) this.#attributeReporter(directive, "step")(0, "expected a number above 0");
		for (const { expression, at } of findPlaceholders(shows))
			this.#textReader.validateValue(expression, attributeValueOffset(directive, "shows", this.#source.text) + at);
		const parts = splitContainer(directive, this.#source, this.#textReader);
		if (parts.text === "") this.#source.report(directive.at, "expected a question");
		const condition = this.#readGoalCondition(directive, attributes.condition);
		return {
			kind: "try",
			id,
			text: parts.text,
			button,
			...setup,
			...this.#stopCondition(attributes),
			parameter,
			unit,
			condition,
			solution: String(solution),
			step,
			shows: this.#textReader.readPlainText(shows),
			hints: parts.items.map((item) => item.text),
			feedback: parts.quote,
		};
	}

	#readLevel(directive: Directive): void {
		const title = this.#readLabel(directive, "Lost messages");
		const attributes = this.#readAttributes("level", directive);
		if (attributes === undefined) return;
		const { id, weight = 1, commands = [] } = attributes;
		const report = (name: string, message: string): void => this.#attributeReporter(directive, name)(0, message);
		const exercise = this.#exercise;
		if (exercise?.plan !== undefined && commands.length > 0)
			this.#validator.validateOtherRun({ ...exercise.setup, commands }, (_, message) => report("commands", message));
		const test = resolveLevelTest(attributes, { plan: exercise?.plan, report });
		this.#addLevel({ id, title, weight, text: this.#readBody(directive), test }, directive.at);
	}

	/** The Markdown body of a container. */
	#readBody({ children, at }: Directive): string {
		const first = children[0];
		const last = children.at(-1);
		if (first === undefined || last === undefined) {
			this.#source.report(at, "expected a text below this");
			return "";
		}
		return this.#textReader.readMarkdown(rangeOf(first).at, rangeOf(last).end);
	}

	/** Reads a chart, whose list items are its series: ``- Answers a second: `throughput of visit` ``. */
	#readChart(directive: Directive, { items }: ContainerParts): LessonBlock | undefined {
		this.#readAttributes("chart", directive);
		this.#requireRun(directive);
		if (items.length === 0 || items.length > 6)
			this.#source.report(directive.at, "expected a list of 1 to 6 lines such as - Errors: `errors of visit`");
		const series = items.flatMap((item) => {
			const [, label = "", rawText = ""] = /^(.*?):?\s*`([^`]+)`$/s.exec(item.text) ?? [];
			if (rawText === "")
				this.#source.report(item.at, "expected a name and an expression, such as Errors: `errors of visit`");
			else this.#textReader.validateValue(rawText, item.at + this.#source.text.slice(item.at).indexOf("`") + 1);
			return rawText === "" ? [] : [{ label: label.trim(), expression: this.#textReader.expandNamedValue(rawText) }];
		});
		return {
			kind: "show",
			view: "chart",
			heading: this.#readLabel(directive, "Errors per second"),
			series,
			highlight: [],
			hide: [],
		};
	}
}
