/**
 * Reads the pieces that directives have in common: attributes, label, body and the setup of a run. Reports each error at
 * its offset in the file. Pure.
 */

import type { EventKind } from "../../../../shared/events/event-schema.ts";
import { readShape } from "../../../../shared/lab/shape.ts";
import type { BlockOf } from "../../lesson.ts";
import { fillCondition } from "../../progress/tasks.ts";
import { conditionParts, expressionsInTexts } from "../../text/expression-syntax.ts";
import {
	type AttributesOf,
	type ContainerName,
	containerSchemas,
	type LeafName,
	type LessonHead,
	leafSchemas,
} from "../directives.ts";
import type { LabValidator, RunSetup } from "../lab-validator.ts";
import {
	attributesSource,
	attributeValueOffset,
	type Directive,
	type LessonSource,
	rangeOf,
} from "../lesson-source.ts";
import type { TextReader } from "../text-reader.ts";
import { type ContainerParts, readOptions, splitContainer } from "./container-parts.ts";

export interface LessonContext {
	readonly source: LessonSource;
	/** The lesson's YAML front matter. */
	readonly head: LessonHead;
	readonly validator: LabValidator;
	readonly textReader: TextReader;
}

export class DirectiveReader {
	readonly directive: Directive;
	readonly source: LessonSource;
	readonly validator: LabValidator;
	readonly textReader: TextReader;
	readonly #head: LessonHead;
	readonly #questionKinds: Map<string, string>;

	/** @param questionKinds the directive name of each question so far, by id; `readAttributes` adds to it */
	constructor(
		directive: Directive,
		{ source, head, validator, textReader }: LessonContext,
		questionKinds: Map<string, string>,
	) {
		this.directive = directive;
		this.source = source;
		this.validator = validator;
		this.textReader = textReader;
		this.#head = head;
		this.#questionKinds = questionKinds;
	}

	/** Reports an error at the start of the directive. */
	report(message: string): void {
		this.source.report(this.directive.at, message);
	}

	/** The file offset of an attribute's value. */
	offsetOf(attribute: string): number {
		return attributeValueOffset(this.directive, attribute, this.source.text);
	}

	/** Returns an error reporter whose positions are relative to an attribute's value, or to `part` within it. */
	attributeReporter(attribute: string, part = ""): (position: number, message: string) => void {
		const { text, report } = this.source;
		const at = this.offsetOf(attribute);
		const partOffset = part === "" ? 0 : Math.max(0, text.slice(at, this.directive.end).indexOf(part));
		return (position, message) => report(at + partOffset + position, message);
	}

	readonly reportAttribute = (attribute: string, message: string): void =>
		this.source.report(this.offsetOf(attribute), message);

	/** Reports a setup error at the directive's attribute if it has one, otherwise in the front matter. */
	readonly reportSetup = (part: string, message: string): void => {
		const isInDirective = part === "until" || part === "commands" || Object.hasOwn(this.directive.attributes, part);
		if (isInDirective) this.reportAttribute(part, message);
		else this.source.head.report([part], message);
	};

	requireRun(): void {
		if (!this.validator.hasRun) this.report(`expected ::run before ::${this.directive.name}`);
	}

	/** Validates the attributes against their schema, and registers the question id. Undefined if they are invalid. */
	readAttributes<Name extends LeafName | ContainerName>(name: Name): AttributesOf<Name> | undefined {
		const { directive } = this;
		const schema = { ...leafSchemas, ...containerSchemas }[name];
		const attributes = readShape(attributesSource(directive, this.source), schema, directive.attributes, []) as
			| AttributesOf<Name>
			| undefined;
		const id = (attributes as { readonly id?: string } | undefined)?.id;
		if (id === undefined || name === "level") return attributes;
		if (this.#questionKinds.has(id)) this.report(`there is another question called ${id}`);
		this.#questionKinds.set(id, name);
		return attributes;
	}

	readLabel(example: string): string {
		const { label, name } = this.directive;
		if (label.trim() === "") this.report(`expected a text in brackets, such as ::${name}[${example}]`);
		const isMarkdown = ["show", "chart", "stuck", "remark", "hint"].includes(name);
		this.textReader.checkText(label, this.directive.at, isMarkdown ? "markdown" : "plain");
		return this.textReader.readPlainText(label);
	}

	/** The Markdown body of a container. */
	readBody(): string {
		const first = this.directive.children[0];
		const last = this.directive.children.at(-1);
		if (first === undefined || last === undefined) {
			this.report("expected a text below this");
			return "";
		}
		return this.textReader.readMarkdown(rangeOf(first).at, rangeOf(last).end);
	}

	readParts(): ContainerParts {
		return splitContainer(this.directive, this.source, this.textReader);
	}

	/** The parts of a question or task, which has no label. */
	readQuestion({ isTextOptional = false } = {}): ContainerParts {
		const { label } = this.directive;
		const parts = this.readParts();
		if (parts.text === "" && !isTextOptional) this.report("expected a question");
		if (label !== "") this.report(`"${label}" belongs into the text below`);
		return parts;
	}

	/** Parses a list of options such as `- [x] Two`. */
	readOptions(
		{ items }: Pick<ContainerParts, "items">,
		{ rightMax }: { readonly rightMax: number },
	): BlockOf<"choice">["options"] {
		return readOptions(this.source, { at: this.directive.at, items, rightMax });
	}

	/** Validates each semicolon-separated part of a goal, and expands the value names that the front matter defines. */
	readGoalCondition(rawText: string, attribute = "condition"): string {
		return conditionParts(rawText)
			.map((part) => this.#readConditionPart(part, this.attributeReporter(attribute, part)))
			.join("; ");
	}

	/** In a task, a value of the run can name a node. Such a part is validated as if the value named all nodes. */
	#readConditionPart(part: string, report: (position: number, message: string) => void): string {
		const isTask = this.directive.name === "wait" || this.directive.name === "task";
		const expanded = this.textReader.readPlainText(part);
		const expressions = isTask ? expressionsInTexts([expanded]) : [];
		for (const expression of expressions) this.validator.validateValue(expression, (_, message) => report(0, message));
		this.textReader.validateCondition(expressions.length === 0 ? part : fillCondition(part), report);
		return expressions.length === 0 ? this.textReader.expandNamedValue(part) : expanded;
	}

	/** When a run pauses. Call it after the validator knows the run, because a condition refers to its lab. */
	readStop({ until, event, node, when }: AttributesOf<"continue">): Pick<BlockOf<"continue">, "untilUs" | "waitFor"> {
		if (when !== undefined) {
			if (event !== undefined) this.reportAttribute("when", "expected either event or when, not both");
			return { untilUs: until, waitFor: { kind: "condition", condition: this.readGoalCondition(when, "when") } };
		}
		return {
			untilUs: until,
			waitFor: event === undefined ? null : { kind: "event", event: event as EventKind, node: node ?? null },
		};
	}

	/** The lab setup for a directive that starts a run: its attributes, with defaults from the front matter. */
	resolveSetup(attributes: Omit<AttributesOf<"run">, "until">): RunSetup & { readonly seed: number | null } {
		const { lab, variant, parameters, seed } = this.#head;
		const isOtherLab = attributes.lab !== undefined && attributes.lab !== lab;
		if (attributes.lab === undefined && lab === undefined)
			this.report("expected a lab, here or in the head, such as lab: front-door");
		return {
			lab: this.validator.labId(attributes.lab ?? lab ?? ""),
			variant: attributes.variant ?? (isOtherLab ? null : (variant ?? null)),
			parameters: { ...(isOtherLab ? {} : parameters), ...attributes.parameters },
			seed: attributes.seed ?? seed ?? null,
			commands: attributes.commands ?? [],
		};
	}
}
