/** Collects the problems of a lab file while it is read, so that all are reported at once. Pure. */
import { QuorateError } from "../errors.ts";

const listedProblemsMax = 50;

/** Path from the root of the file to a value: keys and list indices. */
export type Path = readonly (string | number)[];

export interface Problem {
	/** Zero-based character offset in the file. */
	readonly offset: number;
	readonly message: string;
}

/** One-based line and column; columns count characters. */
export interface SourceLocation {
	readonly line: number;
	readonly column: number;
}

export class Problems {
	readonly #problems = new Map<string, Problem>();
	readonly #fileName: string;
	readonly #locate: (offset: number) => SourceLocation;

	constructor(fileName: string, locate: (offset: number) => SourceLocation) {
		this.#fileName = fileName;
		this.#locate = locate;
	}

	get count(): number {
		return this.#problems.size;
	}

	/** Ignores duplicates with the same offset and message. */
	add(offset: number, message: string): void {
		this.#problems.set(`${offset} ${message}`, { offset, message });
	}

	/** @throws QuorateError `lab-invalid` listing the problems, if there are any */
	throwIfAny(): void {
		if (this.#problems.size === 0) return;
		const sorted = [...this.#problems.values()].sort((a, b) => a.offset - b.offset);
		const lines = sorted.slice(0, listedProblemsMax).map(({ offset, message }) => {
			const { line, column } = this.#locate(offset);
			return `${this.#fileName}:${line}:${column}: ${message}`;
		});
		if (sorted.length > listedProblemsMax) lines.push(`and ${sorted.length - listedProblemsMax} more`);
		const advice = `Correct ${sorted.length === 1 ? "it" : "them"}, then try again. The format is described in docs/lab-format.md.`;
		throw new QuorateError("lab-invalid", lines.join("\n"), { advice });
	}
}
