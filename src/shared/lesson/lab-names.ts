/**
 * Checks what a lesson says about its lab: commands, nodes and expressions, against the plan of the run that goes on at this
 * point. Without a plan nothing is checked. Pure.
 */
import { parseNodes } from "../check/check-nodes.ts";
import { parseValueExpression } from "../check/value-expression.ts";
import { parseCommand } from "../command-grammar.ts";
import { QuorateError } from "../errors.ts";
import type { Plan } from "../plan.ts";
import { GrammarError } from "../scanner.ts";
import { formatDurationUs } from "../units.ts";
import { parseSelection } from "./selection.ts";

export interface RunSetup {
	readonly lab: string;
	readonly variant: string | null;
	readonly parameters: { readonly [name: string]: string };
	readonly commands: readonly string[];
	/** The text of a lab file beside the lesson. It replaces the built-in lab. */
	readonly labText?: string | undefined;
}

/** @throws QuorateError as the lab compiler does */
export type PlanOf = (setup: RunSetup) => Plan;

/** Texts of the lab files beside a lesson, by file name. */
export type LabFiles = { readonly [fileName: string]: string };

type Report = (position: number, message: string) => void;

export class LabNames {
	readonly #planOf: PlanOf | undefined;
	#plan: Plan | undefined;
	#atUs = 0;
	/** The student has let the run go on: nobody knows at what time it is. */
	#isFree = false;
	/** False: no block has started a run yet. */
	hasRun = false;

	/** Texts of the lab files that were used, by id. */
	readonly labs = new Map<string, string>();
	readonly #fileNames = new Map<string, string>();
	readonly #labFiles: LabFiles;

	constructor(planOf: PlanOf | undefined, labFiles: LabFiles = {}) {
		this.#planOf = planOf;
		this.#labFiles = labFiles;
	}

	/** `./my-lab.yaml` gets the id `my-lab-yaml`, so it cannot shadow the built-in lab that it was copied from. */
	labId(written: string): string {
		const fileName = written.replace(/^\.\//, "");
		const id = fileName.replace(".", "-");
		if (id !== fileName) this.#fileNames.set(id, fileName);
		return id;
	}

	/** @throws QuorateError `lab-not-found` */
	#labText(id: string): string | undefined {
		const fileName = this.#fileNames.get(id);
		if (fileName === undefined) return undefined;
		const text = this.#labFiles[fileName];
		if (text === undefined) throw new QuorateError("lab-not-found", `expected the file ${fileName} beside the lesson`);
		this.labs.set(id, text);
		return text;
	}

	/** @param report by the part of the setup that is wrong */
	start(setup: RunSetup, untilUs: number, report: (part: "lab" | "variant" | "parameters" | "commands" | "until", message: string) => void): void {
		this.startUnknown();
		const plan = this.#compiled(setup, report);
		this.#plan = plan;
		this.goOn(untilUs, (_, message) => report("until", message));
	}

	/** A run that cannot be read: what follows is not checked against it. */
	startUnknown(): void {
		this.hasRun = true;
		this.#isFree = false;
		this.#plan = undefined;
		this.#atUs = 0;
	}

	/** Of a second run, beside the present one. */
	compare(setup: RunSetup, report: (part: "lab" | "variant" | "parameters" | "commands", message: string) => void): void {
		this.#compiled(setup, report);
	}

	#compiled(setup: RunSetup, report: (part: "lab" | "variant" | "parameters" | "commands", message: string) => void): Plan | undefined {
		if (this.#planOf === undefined) return undefined;
		try {
			return this.#planOf({ ...setup, labText: this.#labText(setup.lab) });
		} catch (error) {
			if (!(error instanceof QuorateError) || error.code === "internal") throw error;
			const part =
				error.code === "lab-not-found" || error.code === "lab-invalid"
					? "lab"
					: error instanceof GrammarError
						? "commands"
						: /variant/.test(error.message)
							? "variant"
							: "parameters";
			report(part, error.message);
			return undefined;
		}
	}

	setFree(): void {
		this.#isFree = true;
	}

	goOn(untilUs: number, report: Report): void {
		if (this.#isFree) report(0, "the run may be at a later time: the student let it go on; begin a new one with ::run");
		if (untilUs < this.#atUs) report(0, `the run is at ${formatDurationUs(this.#atUs)} already`);
		const endUs = this.#plan?.untilUs ?? Number.POSITIVE_INFINITY;
		if (untilUs > endUs) report(0, `the run ends at ${formatDurationUs(endUs)}`);
		this.#atUs = untilUs;
	}

	command(line: string, report: Report): void {
		this.#read((plan) => parseCommand(line, plan), report);
	}

	value(expression: string, report: Report): void {
		this.#read((plan) => parseValueExpression(expression, plan), report);
	}

	/** It must be true or false. */
	condition(expression: string, report: Report): void {
		this.#read((plan) => {
			const { comparison } = parseValueExpression(expression, plan);
			if (comparison === null) throw new GrammarError("check-invalid", "expected a comparison at the end, such as >= 1", expression.length, "");
		}, report);
	}

	selection(text: string, report: Report): void {
		this.#read((plan) => parseSelection(text, plan), report);
	}

	/** `web-*`, or a link: `server-1 server-2`. */
	part(text: string, report: Report): void {
		this.#read((plan) => (/\s/.test(text) ? parseSelection(`link ${text}`, plan) : parseNodes(text, plan)), report);
	}

	#read(read: (plan: Plan) => unknown, report: Report): void {
		if (this.#plan === undefined) return;
		try {
			read(this.#plan);
		} catch (error) {
			if (!(error instanceof GrammarError)) throw error;
			report(Math.max(0, error.position), error.complaint);
		}
	}
}
