// Also runs under Wine.
import { expect, test } from "vitest";
import { answer, Computer, computerWithAda } from "./fixtures.ts";

const assignment = "0123456789abcdef";
const exportFile = (computer: Computer): Uint8Array => computer.transfer.exportFile("ada");

test("a name corrected on another computer is imported, and an older file does not revert it", () => {
	const school = computerWithAda();
	const home = new Computer();
	const olderFile = exportFile(school);
	home.import(olderFile);
	home.store.rename({ learner: "ada", people: ["Ada L."] });
	school.import(exportFile(home));
	school.import(olderFile);
	expect(school.store.list()).toMatchObject([{ people: ["Ada L."] }]);
});

test("two copies of a learner stay separate on import if both their names and their answers differ", () => {
	const school = computerWithAda();
	const home = new Computer();
	home.import(exportFile(school));
	home.store.rename({ learner: "ada", people: ["Bo"] });
	home.append("ada", [answer("by Bo")]);
	school.append("ada", [answer("by Ada")]);
	const bo = school.import(exportFile(home));
	expect(school.import(exportFile(home)).id).toBe(bo.id);
	expect(school.log("ada")).toEqual([answer("first"), answer("by Ada")]);
	expect(school.log(bo.id)).toEqual([answer("first"), answer("by Bo")]);
});

test("an imported file is not merged into a learner who only has the same name", () => {
	const home = new Computer();
	home.store.create({ learner: "namesake", people: ["Ada"] });
	home.append("namesake", [answer("mine")]);
	expect(home.import(exportFile(computerWithAda())).id).toBe("ada");
	expect(home.log("namesake")).toEqual([answer("mine")]);
});

test.each([
	["the same number merges", "1", [[answer("school"), answer("home")]]],
	["another number, and so another seed, stays apart", "2", [[answer("school")], [answer("home")]]],
])("an assignment begun on a second computer with %s", (_, homeNumber, logs) => {
	const school = computerWithAda();
	const home = new Computer();
	home.import(exportFile(school));
	home.nowMs += 60_000;
	for (const [computer, number, text] of [
		[school, "1", "school"],
		[home, homeNumber, "home"],
	] as const) {
		const { learner } = computer.store.selectWork({ learner: "ada", assignment, student: { name: "Ada", number } });
		computer.append("ada", [answer(text)], { work: learner.works[0]?.work ?? null });
	}
	const works = school
		.import(exportFile(home))
		.works.toSorted((a, b) => Number(a.student.number) - Number(b.student.number));
	expect(works.map(({ work }) => school.log("ada", work))).toEqual(logs);
	expect(works.filter(({ isActive }) => isActive)).toMatchObject([{ student: { number: homeNumber } }]);
});
