/** Reads `program` directives and the `level` directives that follow them. Pure. */
import type { Plan } from "../../../shared/plan/plan.ts";
import type { RunSetup } from "../lab-validator.ts";
import type { BlockOf } from "../lesson.ts";
import type { Level } from "../level.ts";
import { resolveLevelTest } from "../level-reader.ts";
import { itemTexts } from "./container-parts.ts";
import type { DirectiveReader } from "./directive-reader.ts";

export class ExerciseReader {
	/** The name of the solution file of each `program` block that has one. */
	readonly solutionFiles = new Map<string, string>();
	/** The lab of the latest `program` block, for its levels. */
	#lab: { readonly setup: RunSetup; readonly plan: Plan | undefined } | undefined;

	readProgram(reader: DirectiveReader): BlockOf<"program"> | undefined {
		const parts = reader.readQuestion();
		const attributes = reader.readAttributes("program");
		if (attributes === undefined) return undefined;
		const { id, file, solution } = attributes;
		const setup = reader.resolveSetup(attributes);
		this.#lab = { setup, plan: reader.validator.validateExercise(setup, attributes, reader.reportSetup) };
		if (solution !== undefined) this.solutionFiles.set(id, solution);
		const { commands: _, ...lab } = setup;
		return { kind: "program", id, text: parts.text, ...lab, file, hints: itemTexts(parts), feedback: parts.quote };
	}

	readLevel(reader: DirectiveReader): Level | undefined {
		const title = reader.readLabel("Lost messages");
		const attributes = reader.readAttributes("level");
		if (attributes === undefined) return undefined;
		const { id, weight = 1, commands = [] } = attributes;
		const report = reader.reportAttribute;
		const lab = this.#lab;
		if (lab?.plan !== undefined && commands.length > 0)
			reader.validator.validateOtherRun({ ...lab.setup, commands }, (_, message) => report("commands", message));
		const test = resolveLevelTest(attributes, { plan: lab?.plan, report });
		return { id, title, weight, text: reader.readBody(), test };
	}
}
