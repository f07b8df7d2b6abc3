/** Reads `design` and `program` directives, and the `level` directives of a program. Pure. */
import { designLevels } from "../../../../shared/design/levels.ts";
import { designFileName } from "../../../../shared/design/task.ts";
import type { Plan } from "../../../../shared/plan/plan.ts";
import { languageOf, type ProgramLanguage } from "../../../../shared/program/language.ts";
import type { BlockOf } from "../../lesson.ts";
import type { Level } from "../../level.ts";
import { pathInLanguage } from "../alternative-lab.ts";
import type { AttributesOf } from "../directives.ts";
import type { RunSetup } from "../lab-validator.ts";
import { resolveLevelTest } from "../level-reader.ts";
import { itemTexts } from "./container-parts.ts";
import type { DirectiveReader } from "./directive-reader.ts";

/** `Python:`, also in bold or italics. */
const hintPrefix = /^([*_]{0,2})(javascript|python)(?:\s*:\1|\1\s*:)\s*/i;

/** The hints for every language, and those for this one without their prefix. */
function hintsFor(hints: readonly string[], language: ProgramLanguage): string[] {
	return hints.flatMap((hint) => {
		const [prefix = "", , name = language] = hintPrefix.exec(hint) ?? [];
		return name.toLowerCase() === language ? [hint.slice(prefix.length)] : [];
	});
}

export class ExerciseReader {
	/** The names of the solution files of each `program` block, one for each language. */
	readonly solutionFiles = new Map<string, readonly string[]>();
	/** The lab of the latest `program` block, for its levels. */
	#lab: { readonly setup: RunSetup; readonly plan: Plan | undefined } | undefined;

	readProgram(reader: DirectiveReader): BlockOf<"program"> | undefined {
		const parts = reader.readQuestion();
		const attributes = reader.readAttributes("program");
		if (attributes === undefined) return undefined;
		const { id, file, solution, languages } = attributes;
		if (file === designFileName) reader.reportAttribute("file", "expected a program; for a design, use :::design");
		const setup = reader.resolveSetup(attributes);
		const allowed = languages ?? [languageOf(file)];
		if (solution !== undefined)
			this.solutionFiles.set(
				id,
				allowed.map((language) => pathInLanguage(solution, language)),
			);
		const alternativeLab = this.#validateLabs(reader, setup, attributes);
		const hints = itemTexts(parts);
		const [first, alternative] = allowed.map((language) => ({
			lab: language === languageOf(file) ? setup.lab : alternativeLab,
			file: pathInLanguage(file, language),
			// Without `languages`, a hint may begin with the name of a language for its own reasons.
			hints: languages === undefined ? hints : hintsFor(hints, language),
		}));
		const { commands: _, ...lab } = setup;
		const block = { kind: "program", id, text: parts.text, ...lab, file, hints, ...first } as const;
		return {
			...block,
			...(alternative && { alternative }),
			feedback: parts.quote,
			...(attributes.optional === "true" && { isOptional: true }),
		};
	}

	readDesign(reader: DirectiveReader): BlockOf<"program"> | undefined {
		const parts = reader.readQuestion();
		const attributes = reader.readAttributes("design");
		if (attributes === undefined) return undefined;
		const { id, solution, weights = [] } = attributes;
		const { lab, seed } = reader.resolveSetup(attributes);
		// The variant and the parameters in the head are for the lesson's runs.
		const setup = { lab, variant: null, parameters: {} };
		const file = designFileName;
		if (solution !== undefined) this.solutionFiles.set(id, [solution]);
		reader.validator.validateExercise(
			{ ...setup, commands: [], isDesignTask: true },
			{ file, solution },
			reader.reportSetup,
		);
		const levels = designLevels.map((level, index) => ({ ...level, weight: weights[index] ?? 1, test: null }));
		const texts = { text: parts.text, hints: itemTexts(parts), feedback: parts.quote };
		return { kind: "program", id, ...setup, seed, file, ...texts, levels };
	}

	/** @returns the id of the lab for the language that `file` is not in, if that one is allowed */
	#validateLabs(
		{ validator, reportSetup }: DirectiveReader,
		setup: RunSetup,
		{ id, file, languages = [] }: AttributesOf<"program">,
	): string {
		const filesIn = (language: ProgramLanguage) => ({
			file: pathInLanguage(file, language),
			solution: this.solutionFiles.get(id)?.find((name) => languageOf(name) === language),
		});
		let isValid = true;
		const plan = validator.validateExercise(setup, filesIn(languageOf(file)), (field, message) => {
			isValid = false;
			reportSetup(field, message);
		});
		this.#lab = { setup, plan };
		const other = languages.find((language) => language !== languageOf(file));
		if (other === undefined || !isValid) return setup.lab;
		const lab = validator.alternativeLabId(setup.lab, file);
		validator.validateExercise({ ...setup, lab }, filesIn(other), (field, message) =>
			reportSetup(field === "solution" ? field : "languages", message),
		);
		return lab;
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
