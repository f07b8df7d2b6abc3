/** Reads `service: ./lock.ts`, and finds the program files that a lab can run. Pure. */
import type { PlainValue } from "../codec.ts";
import { describeUnsupportedProgram } from "../program/other-languages.ts";
import type { Refusal } from "../program/resolve-import.ts";
import {
	findPathProblem,
	isAbsolutePath,
	isEntryPath,
	isWasmPath,
	joinPath,
	programLimits,
} from "../program/source-path.ts";
import { readLabSource } from "./lab-source.ts";
import { referencePattern } from "./parameters.ts";
import type { ProblemContent } from "./problem-cause.ts";
import type { ParameterFile } from "./schema.ts";
import { readHead } from "./sections.ts";
import { valueAt } from "./shape.ts";

/** The names of built-in services have no dot or slash. */
export const isProgramReference = (service: string): boolean => /[\\/]|\.[A-Za-z]/.test(service);

/** @param refusal undefined if the program's file does not exist */
export function unusableProgram(entry: string, refusal: Refusal | undefined): ProblemContent {
	if (refusal !== undefined)
		return { message: `cannot use ${entry}: ${refusal.refusal}`, cause: { code: "program-refused", entry } };
	return {
		message: `program file not found: ${entry}; ${isWasmPath(entry) ? "build it into" : "it belongs in"} the lab's folder`,
		cause: { code: "program-not-found", entry },
	};
}

export function parseProgramReference(written: string): { readonly entry: string } | { readonly problem: string } {
	const entry = isAbsolutePath(written) ? undefined : joinPath("", written);
	if (entry === undefined)
		return { problem: "a program must be inside the lab's folder; give its path from there, such as ./lock.ts" };
	if (!isEntryPath(entry)) return { problem: describeUnsupportedProgram(entry) };
	const problem = findPathProblem(entry);
	return problem === undefined ? { entry } : { problem };
}

/** The values of a parameter that can select a file. */
function possibleValues(parameter: ParameterFile): readonly string[] {
	if (parameter.type === "choice") return parameter.choices;
	if (parameter.type === "boolean") return ["true", "false"];
	if (parameter.type !== "integer" || parameter.max - parameter.min >= programLimits.files)
		return [String(parameter.default)];
	return Array.from({ length: Math.max(0, parameter.max - parameter.min + 1) }, (_, index) =>
		String(parameter.min + index),
	);
}

/** Bounds the lookups on disk. */
const referencesMax = 4 * programLimits.files;

/** The texts that parameters can make of this one. */
export function expandParameters(written: string, parameters: readonly ParameterFile[]): readonly string[] {
	const used = new Set([...written.matchAll(referencePattern)].map(([, name]) => name));
	return parameters
		.filter(({ name }) => used.has(name))
		.reduce<readonly string[]>(
			(texts, parameter) =>
				texts
					.flatMap((text) =>
						possibleValues(parameter).map((value) => text.replaceAll(`\${${parameter.name}}`, () => value)),
					)
					.slice(0, referencesMax),
			[written],
		);
}

const listAt = (data: PlainValue, key: string): readonly PlainValue[] => {
	const value = valueAt(data, [key]);
	return Array.isArray(value) ? value : [];
};

/** False for most labs, which saves parsing them. */
export const mayHavePrograms = (labText: string): boolean => /\.([cm]?[jt]s|py|wasm)\b|\.\$\{/.test(labText);

/**
 * The entries that the lab runs with any values of its parameters, in the order of the file. Ignores the lab's errors.
 */
export function findProgramEntries(labText: string): readonly string[] {
	if (!mayHavePrograms(labText)) return [];
	const source = readLabSource(labText, "");
	const parameters = readHead(source).parameters.entries.map(({ value }) => value);
	const services = listAt(source.data, "nodes").flatMap((node) =>
		listAt(node, "services").map((service) => valueAt(service, ["service"])),
	);
	const entries = new Set<string>();
	for (const service of new Set(services)) {
		if (typeof service !== "string" || service.length > 2 * programLimits.pathChars || entries.size >= referencesMax)
			continue;
		for (const reference of expandParameters(service, parameters).map(parseProgramReference))
			if ("entry" in reference) entries.add(reference.entry);
	}
	return [...entries];
}
