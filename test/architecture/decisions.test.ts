/** Every timer, call and fact in the services' source has a sentence, or is declared routine. */
import { posix } from "node:path";
import { expect, test } from "vitest";
import { descriptors } from "../../src/os/registry.ts";
import { whom } from "../../src/shared/narration/decision.ts";
import type { DecisionNarration, DecisionNarrator } from "../../src/shared/narration/decision-narrator.ts";
import { who } from "../../src/shared/narration/turning-point.ts";
import { type FileTree, isTestFile, readTree, rootDirectory } from "./files.ts";

const isServiceCode = (path: string): boolean => !isTestFile(path) && !/(guest|runtime)-code\.ts$|\/guest\//.test(path);
const tree: FileTree = new Map(
	[...readTree(rootDirectory, ["src/os"], [".ts"])].filter(([path]) => isServiceCode(path)),
);
const narrators = descriptors.flatMap(({ decisions }) => decisions ?? []);
const callTablesOf = ({ calls, callsByService = {} }: DecisionNarrator) => [calls, ...Object.values(callsByService)];
const declaredTimers = narrators.flatMap(({ timers }) => Object.keys(timers));
const declaredCalls = narrators.flatMap(callTablesOf).flatMap((table) => Object.keys(table));

/** The position of the name among the arguments of each method of `NodeContext` that sets a timer. */
const namePositions = { after: 1, every: 1, sleep: 1, alarm: 0, call: 1 } as const;

/** @param start just after an opening parenthesis */
function argumentsAt(text: string, start: number): readonly string[] {
	const found = [""];
	let depth = 0;
	for (const character of text.slice(start)) {
		if ("([{".includes(character)) depth++;
		if (")]}".includes(character) && depth-- === 0) break;
		if (character === "," && depth === 0) found.push("");
		else found[found.length - 1] += character;
	}
	return found.map((argument) => argument.trim());
}

/** The value of a literal, a constant or a constant's field; null for any other expression. */
function resolve(files: FileTree, path: string, expression: string): string | null {
	if (/^"[^"]*"$/.test(expression)) return expression.slice(1, -1);
	const [, constant, field] = /^(\w+)(?:\.(\w+))?$/.exec(expression) ?? [];
	if (constant === undefined) return null;
	const text = files.get(path) ?? "";
	const value = field === undefined ? "" : `\\{[^}]*?\\b${field}: `;
	const [, definition] = new RegExp(`^(?:export )?const ${constant} = ${value}("[^"]*"|\\w+)`, "m").exec(text) ?? [];
	if (definition !== undefined) return resolve(files, path, definition);
	const [, source] = new RegExp(`import \\{[^}]*\\b${constant}\\b[^}]*\\} from "(\\.[^"]*)"`).exec(text) ?? [];
	return source === undefined ? null : resolve(files, posix.join(posix.dirname(path), source), expression);
}

/**
 * A name that reaches `ctx` through a parameter is found by the name of its constant if it is a timer's. Otherwise the
 * runs of test/simulator/services/decisions.slow.test.ts find it.
 */
function findNames(files: FileTree): { readonly timers: readonly string[]; readonly calls: readonly string[] } {
	const timers = new Set<string>();
	const calls = new Set<string>();
	for (const [path, text] of files) {
		for (const match of text.matchAll(/\bctx\.(after|every|sleep|alarm|call)(?:<[^(]*>)?\(/g)) {
			const method = match[1] as keyof typeof namePositions;
			const name = resolve(files, path, argumentsAt(text, match.index + match[0].length)[namePositions[method]] ?? "");
			if (name !== null) (method === "call" ? calls : timers).add(name);
		}
		for (const [, name = ""] of text.matchAll(/const \w+(?:Timer|Alarm) = "([^"]+)"/g)) timers.add(name);
	}
	return { timers: [...timers], calls: [...calls] };
}

/** Starts the narrator without a run. */
function factsReadBy(narrator: DecisionNarrator): readonly string[] {
	const facts: string[] = [];
	const known = {
		plan: { nodes: [] },
		nodesOf: () => [0],
		onFact: (name: string) => facts.push(name),
	};
	const run = new Proxy(known, { get: (target, key) => Reflect.get(target, key) ?? (() => undefined) });
	narrator.start?.(run as unknown as DecisionNarration);
	return facts;
}

test("the search finds timers and calls, however they are named", () => {
	const files = new Map([
		["os/a/names.ts", 'export const timers = { beat: "a.beat" } as const;\nexport const ask = "a.ask";'],
		[
			"os/a/a.ts",
			`import { ask, timers } from "./names.ts";\nconst passedTimer = "a.passed";
			ctx.every(Math.max(1, us), timers.beat, beat); this.#ctx.alarm("a.alarm", ring);
			yield* ctx.call<Answer | null>(pick(a, b), ask, null, options);`,
		],
	]);
	expect(findNames(files)).toEqual({ timers: ["a.beat", "a.alarm", "a.passed"], calls: ["a.ask"] });
});

test("every folder declares its decisions, under a name of its own", () => {
	expect(descriptors.filter(({ decisions }) => !decisions).map(({ services }) => Object.keys(services))).toEqual([]);
	expect(new Set(narrators.map(({ name }) => name)).size).toBe(descriptors.length);
});

test("every timer is declared once", () => {
	const { timers } = findNames(tree);
	expect(timers.filter((name) => !declaredTimers.includes(name))).toEqual([]);
	expect(declaredTimers.filter((name, position) => declaredTimers.indexOf(name) !== position)).toEqual([]);
	expect(timers).toContain("pair.silence");
});

test("every call says what its timeout means, and whether it is retried", () => {
	const { calls } = findNames(tree);
	expect(calls.filter((name) => !declaredCalls.includes(name))).toEqual([]);
	expect(calls).toContain("http.request");
});

test("every fact is either read for decisions or declared routine", () => {
	const facts = [...tree.values()].flatMap((text) => [...text.matchAll(/\bfactName(?:<.*>)?\(\s*"([^"]+)"/g)]);
	const declared = narrators.flatMap((narrator) => [...narrator.routineFacts, ...new Set(factsReadBy(narrator))]);
	expect(declared.toSorted()).toEqual(facts.map(([, name]) => name).toSorted());
});

test.each(narrators)("$name refers only to sentences that exist, and each fits several nodes", (narrator) => {
	const { timers, sentences = {} } = narrator;
	const calls = callTablesOf(narrator).flatMap((table) => Object.entries(table));
	const keys = [...declaredTimers, ...Object.keys(sentences), ...calls.map(([name]) => name)];
	const entries = [...Object.values(timers), ...Object.values(sentences), ...calls.map(([, { retry }]) => retry)];
	const references = entries.flatMap((entry) => ("toldAs" in entry ? entry.toldAs : []));
	expect(references.filter((key) => !keys.includes(key))).toEqual([]);
	const texts = [
		...entries.flatMap((entry) => ("text" in entry ? [entry.text] : [])),
		...calls.flatMap(([, { timeout }]) => (typeof timeout === "string" ? [timeout] : [])),
	];
	const singular = new RegExp(`[${who}${whom}] (was|has|is)\\b|\\bits(elf)?\\b|[.:]$`);
	expect(texts.filter((text) => !text.includes(who) || singular.test(text))).toEqual([]);
});
