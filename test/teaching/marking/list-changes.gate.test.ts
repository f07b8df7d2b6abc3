/** Changing the class list keeps the teacher's work. A hand-in earns 4 of 10 points, and a day late costs 1. */
import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { seedCount } from "../../support/depth.ts";
import { buildHandIn, Course, keyWithGroupSize, moodlePath } from "./course.ts";

/** `typed` is the name in the hand-in. Erik types Gina's number. */
const people = [
	{ name: "Ada Lovelace", group: "A", typed: "Ada Lovelace, Ben Okafor" },
	{ name: "Ben Okafor", group: "A" },
	{ name: "Carla Diaz", group: "B", typed: "Carla Diaz, Dev Patel" },
	{ name: "Dev Patel", group: "C" },
	{ name: "Thomas Berg", group: "D", typed: "Tom Berg" },
	{ name: "Jana Müller", group: "E", typed: "Jana Mueller" },
	{ name: "Erik Sand", group: "F", typed: "Erik Sand", typedNumber: "00408" },
	{ name: "Will Chen", group: "G", typed: "Will Chen" },
	{ name: "Gina Rossi", group: "H" },
	{ name: "Hugo Stein", group: "I" },
].map((person, index) => ({ ...person, number: `00${400 + index}`, participant: 700 + index }));
type Person = (typeof people)[number];

const table = (header: string, toRow: (person: Person) => string): string => [header, ...people.map(toRow)].join("\n");
const statusOf = ({ name, typed }: Person, lateName: string): string =>
	typed === undefined ? "No submission" : `Submitted for grading${name === lateName ? " - 2 days late" : ""}`;
const worksheet = (lateName = ""): string =>
	table(
		"Identifier,Full name,ID number,Status,Grade,Maximum grade,Last modified (grade),Feedback comments",
		(person) =>
			`Participant ${person.participant},${person.name},${person.number},${statusOf(person, lateName)},,10.00,-,`,
	);
const lists = {
	worksheet: worksheet(),
	groups: table("name,number,group", ({ name, number, group }) => `${name},${Number(number)},${group}`),
	numbers: table("name,number", ({ name, number }) => `${name},${number}`),
	names: table("name", ({ name }) => name),
	canvas: table("Student,ID,SIS User ID,Section,Quiz (5)", (p) => `${p.name},${p.participant + 100},${p.number},S,`),
	otherClass: "name,number,group\nZoe Quill,901,A\nYan Wu,902,A",
};

function openCourse(): Course {
	const course = new Course();
	for (const { name, typed, typedNumber, number, participant } of people)
		if (typed !== undefined)
			course.write(`in/${moodlePath(name, participant)}`, buildHandIn(typed, {}, typedNumber ?? number));
	for (const [name, text] of Object.entries(lists)) course.write(`${name}.csv`, text);
	return course;
}

const totals = (course: Course): readonly string[] => course.columns(["name", "points"]).toSorted();

test("decisions give the same points after any changes to other lists of the class", async () => {
	const list = fc.constantFrom("worksheet", "groups", "numbers", "canvas");
	const decisions = fc.record({
		total: fc.option(fc.nat(10), { freq: 2 }),
		late: fc.nat(3),
		extension: fc.nat(2),
	});
	const property = fc.property(
		fc.record({
			first: list,
			later: fc.array(fc.oneof(list, fc.constant("otherClass")), { maxLength: 2 }),
			last: list,
			decided: fc.array(decisions, { minLength: people.length, maxLength: people.length }),
			acceptsDev: fc.boolean(),
			isAnonymous: fc.boolean(),
		}),
		async ({ first, later, last, decided, acceptsDev, isAnonymous }) => {
			const course = openCourse();
			course.write("in/stray.quorate", buildHandIn("Nobody Known"));
			await course.mark({ roster: course.file("numbers.csv"), accept: ["Ben Okafor"], latePenalty: "1/day" });
			await course.mark({ roster: course.file(`${first}.csv`) });
			const ids = new Map(course.rows().map(({ name, student }) => [name, student ?? ""]));
			await course.mark({ anonymous: isAnonymous ? "on" : "off" });
			const stray = course.rows().find(({ student }) => student === ids.get("Nobody Known"))?.file;
			const values = (field: keyof (typeof decided)[number]): readonly string[] =>
				people.map(({ name }, index) => `${ids.get(name)}=${decided[index]?.[field] ?? ""}`);
			await course.mark({
				assign: [`${stray}=${ids.get("Hugo Stein")}`],
				[acceptsDev ? "accept" : "reject"]: [ids.get("Dev Patel")],
				set: values("total"),
				late: values("late"),
				extend: values("extension"),
			});
			for (const name of later) await course.mark({ roster: course.file(`${name}.csv`) });
			const printed = await course.mark({ roster: course.file(`${last}.csv`), anonymous: "off" });
			const expected = people.map(({ name }, index) => {
				const { total, late, extension } = decided[index] as (typeof decided)[number];
				const hasWork = name !== "Gina Rossi" && (name !== "Dev Patel" || acceptsDev);
				return `${name}|${total ?? (hasWork ? 4 - Math.max(0, late - extension) : "")}`;
			});
			expect(totals(course)).toEqual(expected.toSorted());
			expect(printed).not.toMatch(/fits no single student|Unconfirmed/);
		},
	);
	await fc.assert(property, { seed: 52, numRuns: seedCount(8, 60), endOnFailure: true });
});

test("a filled-in worksheet has the decisions made under a plain list, and later ones return with it", async () => {
	const course = openCourse();
	const decisions = { set: ["Will Chen=5", "Hugo Stein=1"], extend: ["Jana Müller=2"], latePenalty: "1/day" };
	await course.mark({ roster: course.file("groups.csv"), ...decisions });
	const fill = course.write("late.csv", worksheet("Jana Müller"));
	expect(await course.mark({ for: "moodle", fill })).not.toContain("fits no single student");
	expect(course.columns(["Grade"])).toEqual(["4", "4", "4", "", "4", "4", "4", "5", "", "1"]);
	await course.mark({ set: ["Will Chen=7", "Hugo Stein="] });
	await course.mark({ roster: course.file("names.csv") });
	expect(totals(course)).toEqual(expect.arrayContaining(["Will Chen|7", "Hugo Stein|"]));
});

test("a total that was set without a list follows a student whom the list spells differently", async () => {
	const course = openCourse();
	await course.mark({ set: ["Tom Berg=9"] });
	await course.mark({ roster: course.file("groups.csv") });
	expect(totals(course).filter((row) => row.includes("Berg"))).toEqual(["Thomas Berg|9"]);
});

describe("a plain list after Moodle's worksheet", () => {
	const markWith = async (...names: readonly string[]): Promise<{ course: Course; printed: string }> => {
		const course = openCourse();
		course.write("late.csv", worksheet("Jana Müller"));
		let printed = "";
		for (const name of names)
			printed = await course.mark({ roster: course.file(`${name}.csv`), latePenalty: "1/day", missing: "zero" });
		return { course, printed };
	};

	test("adds its groups, with the same result as in the other order", async () => {
		const { course, printed } = await markWith("late", "groups");
		expect(printed).toContain("The platform's list stays, and gets the groups of 10 students");
		expect(totals(course)).toEqual(expect.arrayContaining(["Ben Okafor|4", "Jana Müller|2", "Hugo Stein|0"]));
		expect(course.read("marks.csv")).toBe((await markWith("groups", "late")).course.read("marks.csv"));
		expect(course.pages().filter((page) => page.includes("counts for Ada Lovelace and Ben Okafor."))).toHaveLength(2);
	});

	test.each(["otherClass", "numbers"])("replaces it if it is another class's or has no groups: %s", async (name) => {
		const { course, printed } = await markWith("late", name);
		expect(printed).toContain("It replaces the platform's list");
		expect(course.read("marks.csv")).toBe((await markWith(name)).course.read("marks.csv"));
	});
});

describe("a student who typed a classmate's number", () => {
	test.each([
		[2, ["4|marked"]],
		[undefined, ["4|unmatched", "|no submission"]],
	])("is found by the name of the Moodle folder, unless the key is older (%s)", async (groupSize, expected) => {
		const course = openCourse();
		course.write("key.json", keyWithGroupSize(groupSize));
		expect(await course.mark({ roster: course.file("groups.csv") })).toContain("student number of Gina Rossi");
		const rows = course.rows().filter(({ name }) => name === "Erik Sand");
		expect(rows.map(({ points, status }) => `${points}|${status}`)).toEqual(expected);
	});

	test.each(["off", "on"])("withholds only the zeros of these two (anonymous: %s)", async (anonymous) => {
		const course = new Course({ erik: buildHandIn("Erik Sand", {}, "00408") });
		await course.mark({ roster: course.write("list.csv", lists.numbers), missing: "zero", anonymous });
		expect(course.columns(["points"]).filter((points) => points === "0")).toHaveLength(people.length - 2);
		await course.mark({ anonymous: "off", assign: ["erik=Erik Sand"] });
		expect(totals(course).filter((row) => !row.endsWith("|0"))).toEqual(["Erik Sand|4"]);
	});
});

test.each([
	["off", "“Tom Berg” is Thomas Berg on the class list"],
	["on", "the class list has another spelling"],
])("an uploader's own spelling is no other person's name (anonymous: %s)", async (anonymous, remark) => {
	const course = openCourse();
	const printed = await course.mark({ roster: course.file("worksheet.csv"), anonymous });
	expect(printed).toContain(`Matched by uploader and surname: ${remark}.`);
	expect(printed).not.toMatch(/but the file names|not that of its uploader/);
});

test("decisions follow the accounts between an anonymous worksheet and a plain list", async () => {
	const course = new Course({ [moodlePath("Participant", 707)]: buildHandIn("Will Chen", {}, "00407") });
	const plain = course.write("plain.csv", lists.numbers);
	const header = "Identifier,Status,Grade,Maximum grade,Last modified (grade),Feedback comments";
	const fill = course.write("sheet.csv", `${header}\nParticipant 707,Submitted for grading,,10.00,-,`);
	await course.mark({ roster: plain, set: ["Participant 707=5"] });
	await course.mark({ for: "moodle", fill });
	expect(course.columns(["Grade"])).toEqual(["5"]);
	await course.mark({ set: ["Participant 707=7"] });
	await course.mark({ roster: plain });
	expect(totals(course)).toContain("Participant 707|7");
});
