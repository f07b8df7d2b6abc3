/** Tells from a text of the Unix shell whether it starts a Python program, for hosts that have no Python. Pure. */
import { noPythonMark } from "./no-python-mark.ts";
import { parseShell } from "./parse.ts";
import { commandsOf, literalOf } from "./tree.ts";

/** `possible`: it depends on the contents of a script, or on a variable. */
export type PythonUse = "none" | "possible" | "certain";

/** @param name null if it is computed */
function useOfCommand(name: string | null): PythonUse {
	if (name === null || name === "sh" || name === "bash") return "possible";
	if (name === "python" || name === "python3" || name === "mapreduce") return "certain";
	if (!name.includes("/")) return "none";
	return name.endsWith(".py") ? "certain" : "possible";
}

export function pythonUseOf(text: string): PythonUse {
	const parsed = parseShell(text);
	if (parsed.kind !== "script" || text.endsWith(noPythonMark)) return "none";
	const names = commandsOf(parsed.statements).flatMap(({ words: [name] }) => name ?? []);
	const uses = names.map((name) => useOfCommand(literalOf(name)));
	return uses.includes("certain") ? "certain" : uses.includes("possible") ? "possible" : "none";
}
