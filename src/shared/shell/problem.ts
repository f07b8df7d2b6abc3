/** Why a text cannot run. The wording is ours, so that an update of the parser changes no event. Pure. */

/** `unfinished`: more lines could complete it. */
export class SyntaxProblem extends Error {
	readonly kind: "unfinished" | "refused";
	/** The index in the text. */
	readonly at: number;

	constructor(kind: SyntaxProblem["kind"], at: number, message: string) {
		super(message);
		this.kind = kind;
		this.at = at;
	}
}

export interface Located {
	readonly pos: number;
}

export const useQuotes = "put it in quotes if it is part of your text";
export const usePython = "write a Python program for that";

export function refuseAt({ pos }: Located, message: string): never {
	throw new SyntaxProblem("refused", pos, message);
}

export function lacks(node: Located, construct: string, advice: string): never {
	refuseAt(node, `${construct} is not supported; ${advice}`);
}

const shownMax = 60;

/** The user's own text, for a message. */
export function shown(text: string): string {
	const characters = [...text.slice(0, 2 * shownMax + 1)];
	if (characters.length === 0) return "''";
	return characters.length > shownMax ? `${characters.slice(0, shownMax).join("")}...` : text;
}
