/** The API of programs, from the declarations that also give students' editors their completion. */
import { readFileSync } from "node:fs";
import { joinWithAnd } from "../../src/shared/command/wording.ts";
import { blocks, code, table } from "./markdown.ts";

const declarationsUrl = new URL("../../resources/programs/quorate.d.ts", import.meta.url);
const stubUrl = new URL("../../resources/programs/quorate.pyi", import.meta.url);

/** How a program names a value of each interface. */
const receivers = { Node: "node", Disk: "node.disk", Judge: "node.judge", Timer: "timer", Message: "message" };

/** Removes parenthesised and generic parts, whose commas separate no parameters. */
function withoutGroups(text: string): string {
	const flatter = text.replace(/\([^()]*\)|<[^<>]*>|\{[^{}]*\}/g, "");
	return flatter === text ? text : withoutGroups(flatter);
}

function usageOf(receiver: string, declaration: string): string {
	const [, name, parameters, result = ""] = /^(\w+)(?:<.*?>)?\((.*)\): (.*);$/s.exec(declaration) ?? [];
	if (parameters === undefined) return `${receiver}.${/^(?:readonly )?(\w+)/.exec(declaration)?.[1]}`;
	const names = withoutGroups(parameters).match(/[\w.?]+(?=:)/g) ?? [];
	return `${result.startsWith("Promise") ? "await " : ""}${receiver}.${name}(${names.join(", ")})`;
}

function memberRows(source: string, name: string, receiver: string): readonly (readonly string[])[] {
	const body = new RegExp(`interface ${name} \\{(.*?)^\\t\\}`, "ms").exec(source)?.[1];
	if (body === undefined) throw new Error(`quorate.d.ts has no interface ${name}`);
	return [...body.matchAll(/(?:\/\*\*(.*?)\*\/\s*)?(\w.*?;)$/gms)].map(([, comment, declaration = ""]) => {
		if (comment === undefined) throw new Error(`quorate.d.ts does not describe ${declaration}`);
		return [code(usageOf(receiver, declaration)), comment.replace(/\s*\n\s*\*?\s*/g, " ").trim()];
	});
}

function programApiRows(): readonly (readonly string[])[] {
	const source = readFileSync(declarationsUrl, "utf8").replaceAll("\r\n", "\n");
	return Object.entries(receivers).flatMap(([name, receiver]) => memberRows(source, name, receiver));
}

export const programApiTable = (): string => table(["call or property", "meaning"], programApiRows());

function pythonUsageOf(receiver: string, declaration: string): string {
	const [, asyncWord, name, parameters] = /^(async )?def (\w+)\((.*)\) ->/.exec(declaration) ?? [];
	if (parameters === undefined) return `${receiver}.${/^\w+/.exec(declaration)?.[0]}`;
	const names = parameters
		.replace(/\[.*\]/g, "")
		.split(", ")
		.slice(1)
		.map((each) => each.replace(/:[^=]*(= )?/, (_, equals) => (equals ? "=" : "")));
	return `${asyncWord === undefined ? "" : "await "}${receiver}.${name}(${names.join(", ")})`;
}

/** Only names the calls that are written and described as in JavaScript. */
export function pythonApiTable(): string {
	const classes = readFileSync(stubUrl, "utf8")
		.replaceAll("\r\n", "\n")
		.split(/^class /m);
	const rows = Object.entries({ ...receivers, Result: "result" }).flatMap(([name, receiver]) => {
		const body = classes.find((text) => text.startsWith(`${name}:`));
		if (body === undefined) throw new Error(`quorate.pyi has no class ${name}`);
		return [...body.matchAll(/^ {4}(\w.*)(?:\n +"""(.*)""")?$/gm)].map(([, declaration = "", comment]) => {
			if (comment === undefined) throw new Error(`quorate.pyi does not describe ${declaration}`);
			return [code(pythonUsageOf(receiver, declaration)), comment];
		});
	});
	const javaScriptRows = new Set(programApiRows().map((row) => row.join()));
	const { same = [], own = [] } = Object.groupBy(rows, (row) => (javaScriptRows.has(row.join()) ? "same" : "own"));
	return blocks(
		`These are the same as [in JavaScript](programs.md#the-api): ${joinWithAnd(same.map(([usage = ""]) => usage))}.`,
		table(["call or attribute", "meaning"], own),
	);
}
