import * as fc from "fast-check";
import { expect, test } from "vitest";
import { answer, Computer, computerWithAda, draft, newWriter } from "./fixtures.ts";

const exportFile = (computer: Computer): Uint8Array => computer.transfer.exportFile("ada");

test("computers that exchange progress files in any order converge, and neither lose nor duplicate an answer", async () => {
	const step = fc.record({
		kind: fc.constantFrom("answer", "draft", "draft", "reload", "export", "import"),
		on: fc.nat(2),
		pick: fc.nat(20),
		clockChangeMs: fc.constantFrom(0, 1, 60_000, -3_600_000),
	});
	const property = fc.property(fc.array(step, { minLength: 15, maxLength: 40 }), (steps) => {
		const firstComputer = computerWithAda();
		const files = [exportFile(firstComputer)];
		const computers = [firstComputer, new Computer(), new Computer()];
		for (const computer of computers) computer.import(exportFile(firstComputer));
		const writers = computers.map(newWriter);
		const answers = ["first"];
		const lastDrafts = new Map<string, string>();
		const readAnswers = (computer: Computer): string[] =>
			computer.log("ada").flatMap((action) => (action.kind === "answer" ? action.text : []));
		for (const [index, { kind, on, pick, clockChangeMs }] of steps.entries()) {
			const computer = computers[on] as Computer;
			const writer = writers[on] as string;
			const text = String(index);
			computer.nowMs += clockChangeMs;
			const answersBefore = readAnswers(computer);
			if (kind === "reload") writers[on] = newWriter();
			else if (kind === "export") files.push(exportFile(computer));
			else if (kind === "import") computer.import(files[pick % files.length] as Uint8Array);
			else {
				computer.append("ada", [{ ...answer(text), kind }], { writer });
				expect(computer.log("ada").at(-1)).toMatchObject({ kind, text });
				if (kind === "answer") answers.push(text);
				else lastDrafts.set(writer, text);
			}
			expect(readAnswers(computer).filter((answerText) => answersBefore.includes(answerText))).toEqual(answersBefore);
		}
		for (const file of computers.map(exportFile)) for (const computer of computers) computer.import(file);
		const merged = firstComputer.log("ada");
		for (const file of files) firstComputer.import(file);
		for (const computer of computers) expect([computer.store.list().length, computer.log("ada")]).toEqual([1, merged]);
		expect(readAnswers(firstComputer).sort()).toEqual(answers.sort());
		for (const text of lastDrafts.values()) expect(merged).toContainEqual(draft(text));
	});
	await fc.assert(property, { seed: 1, numRuns: 40 });
});
