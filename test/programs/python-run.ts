/** Runs Python programs of the API in the lab of program-run.ts. */
import { type ProgramRunOptions, runProgram, withNode } from "./program-run.ts";

/** Removes a template's first line break and its indentation with tabs. */
export const python = (text: string): string => text.replace(/^\n/, "").replace(/^\t+/gm, "");

const imports = "import asyncio, dataclasses, enum, time, quorate\n";
const define = (name: string, body: string): string =>
	`async def ${name}(node):\n${python(body).replace(/^/gm, "    ")}\n`;

/** A program whose `main` has this body, from line 3 on. */
const withMain = (body: string): string => imports + define("main", body);

/** Runs `body` on the n nodes, and the JavaScript of `client` on c1. */
export function runPython(
	body: string,
	{ client, ...options }: Omit<ProgramRunOptions, "files"> & { readonly client?: string } = {},
) {
	return runProgram({
		...options,
		files: { "main.py": withMain(body), ...(client !== undefined && { "client.js": withNode(client) }) },
	});
}

/** Many bodies of `main` in one program, because loading a program takes far longer than a short run. */
export class PythonBodies {
	readonly #bodies: readonly string[];
	readonly #definitions: readonly string[];

	constructor(bodies: readonly string[]) {
		this.#bodies = bodies;
		this.#definitions = bodies.map((body, index) => define(`main_${index}`, body));
	}

	/** The number of lines of main.py above the body. */
	linesBefore(body: string): number {
		return [imports, ...this.#definitions.slice(0, this.#bodies.indexOf(body))].join("").split("\n").length;
	}

	/** Runs one of the bodies, as `runPython` does. */
	run(body: string, client: string): ReturnType<typeof runProgram> {
		const main = define("main", `await globals()[node.config["main"]](node)`);
		return runProgram({
			files: { "main.py": [imports, ...this.#definitions, main].join(""), "client.js": withNode(client) },
			config: { main: `main_${this.#bodies.indexOf(body)}` },
		});
	}
}
