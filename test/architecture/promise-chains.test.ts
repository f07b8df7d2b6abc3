/** Work is serialised by `SerialQueue`, because a hand-made chain of promises easily drops tasks after a rejection. */
import { expect, test } from "vitest";
import { isTestFile, readTree, rootDirectory } from "./files.ts";

/** The fields that one method both continues with `.then` and replaces. */
function findChains(text: string): readonly string[] {
	const continuations = [...text.matchAll(/(?:([\w.#]+) = )?\b(\w+\.[\w.#]+)\s*\.then\(/g)];
	return continuations.flatMap(({ 1: assigned, 2: field = "", index }) => {
		const [restOfMethod = ""] = text.slice(index).split(/^\t?\}$/m, 1);
		return assigned === field || restOfMethod.includes(`${field} = `) ? [field] : [];
	});
}

test("no source file has a promise chain of its own", () => {
	const sources = [...readTree(rootDirectory, ["src"], [".ts", ".tsx"])].filter(
		([path, text]) => !isTestFile(path) && text.includes(".then("),
	);
	expect(sources.flatMap(([path, text]) => findChains(text).map((field) => `${path}: ${field}`))).toEqual([]);
});

test.each<[code: string, chains: readonly string[]]>([
	["this.#last = this.#last.then(task);", ["this.#last"]],
	["state.tail = state.tail\n\t\t.then(task);", ["state.tail"]],
	["const result = this.#last.then(task);\n\t\tthis.#last = result.catch(ignore);", ["this.#last"]],
	["this.ended = this.#run.outcome.then(report);", []],
	["void this.#saved.then(callback);\n\t}\n\n\tsave() {\n\t\tthis.#saved = write();", []],
])("the chains of %j are %j", (code, chains) => {
	expect(findChains(code)).toEqual(chains);
});
