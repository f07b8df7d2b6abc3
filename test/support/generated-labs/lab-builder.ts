/** A lab's text that only accepts the edits with which it still compiles. */
import { applyEdit } from "../../../src/lab-editor/edits/apply-edit.ts";
import type { LabEdit, Outline } from "../../../src/lab-editor/model.ts";
import { starterPath, starterSource } from "../../../src/lab-editor/palette/program-template.ts";
import type { LabTemplate } from "../../../src/lab-editor/palette/templates.ts";
import { LabProblemsError } from "../../../src/shared/lab/problems.ts";
import type { Plan } from "../../../src/shared/plan/plan.ts";
import { attachFiles, type SourceFiles } from "../../../src/shared/program/attached-files.ts";
import { catalogue, outlineOf } from "../../teaching/lab-editor/editing.ts";
import { labPlan } from "../runs/lab-run.ts";

export class LabBuilder {
	readonly #files: SourceFiles;
	#text: string;
	#plan: Plan | undefined;

	constructor({ text, files }: LabTemplate) {
		this.#text = text;
		this.#files = new Map([[starterPath, starterSource], ...files]);
	}

	/** With the files of its programs. */
	get text(): string {
		return this.#withFiles(this.#text);
	}

	get outline(): Outline {
		return outlineOf(this.#text);
	}

	get plan(): Plan {
		this.#plan ??= labPlan("generated", {}, this.text);
		return this.#plan;
	}

	/** The outline after these edits, which need not compile yet. */
	preview(edits: readonly LabEdit[]): Outline {
		const result = applyEdit(this.#text, edits, catalogue);
		return outlineOf(result.isApplied ? result.text : this.#text);
	}

	/** Applies all edits, or none if the editor or the compiler refuses them. */
	attempt(edits: readonly LabEdit[]): boolean {
		if (edits.length === 0) return true;
		const result = applyEdit(this.#text, edits, catalogue);
		if (!result.isApplied) return false;
		try {
			this.#plan = labPlan("generated", {}, this.#withFiles(result.text));
		} catch (error) {
			if (error instanceof LabProblemsError) return false;
			throw error;
		}
		this.#text = result.text;
		return true;
	}

	/** Applies as many of these independent edits as possible. */
	attemptEach(edits: readonly LabEdit[]): void {
		if (this.attempt(edits) || edits.length === 1) return;
		const middle = Math.ceil(edits.length / 2);
		this.attemptEach(edits.slice(0, middle));
		this.attemptEach(edits.slice(middle));
	}

	#withFiles(text: string): string {
		return attachFiles(text, new Map([...this.#files].filter(([path]) => text.includes(path))));
	}
}
