/** Anonymous marking that the teacher turns on for a platform that shows the names. */
import { readdirSync } from "node:fs";
import * as fc from "fast-check";
import { expect, test } from "vitest";
import type { MarkFlags } from "../../../src/main/cli/marking/mark-command.ts";
import { seedCount } from "../../support/depth.ts";
import { buildHandIn, Course, moodlePath } from "./course.ts";

const names = ["Ana Ruiz", "Björn Okoro", "Cleo Varga", "Devi Patel", "Eliska Moreau", "Farid Nakamura"];
const groupNames = ["Purple Otters", "Zebrafish", "Fuzzy Llamas"];
const people = names.map((name, index) => ({
	name,
	id: index + 1,
	number: `77010${index}`,
	group: groupNames[Math.floor(index / 2)] ?? "",
}));
type Person = (typeof people)[number];
const words = [...names, ...groupNames].flatMap((name) => name.split(" "));
const identityPattern = new RegExp(`(?<!\\p{L})(${words.join("|")})(?!\\p{L})|ruizana|okorobj|77010`, "iu");

const signatures: readonly ((first: string, last: string, group: string) => string)[] = [
	(first) => `Regards, ${first}`,
	(first, last) => `${first.toLowerCase()} wrote this. ${last.toUpperCase()}'s idea.`,
	(first, _, group) => `${first} for ${group}`,
];

const table = (header: string, row: (person: Person) => string): string => [header, ...people.map(row)].join("\n");
const worksheet = table(
	"Identifier,Full name,ID number,Email address,Status,Group,Grade,Maximum grade,Last modified (grade),Feedback comments",
	({ name, id, number, group }) =>
		`Participant ${id},${name},${number},${name.replace(" ", ".")}@example.org,-,${group},,10.00,-,`,
);
const canvasGradebook = table(
	"Student,ID,SIS User ID,Section,One link (9)\n    Points Possible,,,,10",
	({ name, id, number }) => `${name},${id},${number},Main,`,
);
const plainList = table("name,number,group", ({ name, number, group }) => `${name},${number},${group}`);

const platforms = {
	moodle: { list: worksheet, path: ({ name, id }: Person) => moodlePath(name, id, `${name}.quorate`) },
	moodleGroups: {
		list: worksheet,
		path: ({ name, id, group }: Person) => moodlePath(group, 50 + Math.ceil(id / 2), `${name}.quorate`),
	},
	canvas: {
		list: canvasGradebook,
		path: ({ name, id }: Person) => `${name.toLowerCase().split(" ").reverse().join("")}_${id}_90${id}_${name}.quorate`,
	},
	folder: { list: plainList, path: ({ name }: Person) => `${name}/${name}.quorate` },
};

/** A backup is a file that the teacher edited before, and stays as it was. */
function listOutputs(course: Course): readonly string[] {
	const paths = readdirSync(course.file("marks"), { recursive: true, encoding: "utf8" });
	const shown = paths.filter((path) => /\.(csv|html)$/.test(path) && !path.startsWith("backups"));
	return [course.read("marks.csv"), ...paths, ...shown.map((path) => course.read(`marks/${path}`))];
}

const work = fc.record({
	content: fc.constantFrom("strong", "weak", "withPartner", "misspelt", "damaged", "missing"),
	signature: fc.nat(signatures.length - 1),
});

test.each(Object.entries(platforms))(
	"for generated classes from %s, no output has a name and no mark moves",
	async (platform, { list, path }) => {
		const property = fc.property(
			fc.array(work, { minLength: people.length, maxLength: people.length }),
			async (works) => {
				fc.pre(works.some(({ content }) => content === "strong"));
				const course = new Course();
				for (const [index, person] of people.entries()) {
					const { content, signature } = works[index] as (typeof works)[number];
					const [first = "", last = ""] = person.name.split(" ");
					const why = `The reply takes time. ${signatures[signature]?.(first, last, platform === "canvas" ? last : person.group)}`;
					const partner = content === "withPartner" ? `, ${names[(index + 1) % names.length]}` : "";
					const typed = content === "misspelt" ? `${first[0]}. ${last}` : `${person.name}${partner}`;
					const handIn = buildHandIn(typed, { why, who: content === "weak" ? "1" : "2" }, person.number);
					if (content !== "missing")
						course.write(`in/${path(person)}`, content === "damaged" ? handIn.subarray(0, 5_000) : handIn);
				}
				const roster = course.write("list.csv", list);
				await course.mark({ roster, missing: "zero" });
				course.editTexts(() => ({ points: "1.5" }));
				const exports: readonly (readonly [Partial<MarkFlags>, columns: readonly string[]])[] = [
					[{}, ["student", "points"]],
					[{ for: "moodle-gradebook" }, ["ID number", "One link"]],
					...(list === worksheet ? [[{ for: "moodle", fill: roster }, ["Identifier", "Grade"]] as const] : []),
					...(platform === "canvas" ? [[{ for: "canvas", fill: roster }, ["ID", "One link (9)"]] as const] : []),
				];
				for (const [flags, columns] of exports) {
					await course.mark({ ...flags, anonymous: "off" });
					const namedMarks = course.columns(columns).toSorted();
					const printed = (await course.mark({ ...flags, anonymous: "on" })).replaceAll(course.path, "");
					expect(course.columns(columns).toSorted()).toEqual(namedMarks);
					// Moodle's gradebook finds its students by their numbers.
					const outputs = [printed, ...listOutputs(course)].filter((output) => !output.startsWith("ID number"));
					const gradebook = course.read("marks.csv").replaceAll(/^77010\d,,/gm, "");
					expect(
						[gradebook, ...outputs]
							.flatMap((output) => output.split("\n"))
							.filter((line) => identityPattern.test(line)),
					).toEqual([]);
					expect(course.read("marks/texts.csv")).toContain("The reply takes time.");
				}
			},
		);
		await fc.assert(property, { numRuns: seedCount(2, 20), endOnFailure: true });
	},
	120_000,
);

test("a file that the teacher assigned needs no review when the names are hidden or shown", async () => {
	const course = new Course({ "a.quorate": buildHandIn("Ana Ruiz", {}, "770100") });
	await course.mark({ roster: course.write("list.csv", plainList), assign: ["a.quorate=Cleo Varga"] });
	expect(await course.mark({ anonymous: "on" })).not.toContain("Review");
	await course.mark({ set: [`${course.rows().find(({ points }) => points === "4")?.name}=7`] });
	expect(await course.mark({ anonymous: "off" })).not.toContain("Review");
	expect(course.columns(["name", "points"])).toContain("Cleo Varga|7");
});

test("the teacher cannot lift a platform's anonymity", async () => {
	const course = new Course({ [moodlePath("Participant", 1)]: buildHandIn("Ana Ruiz") });
	expect(await course.mark({ anonymous: "off" })).toContain("Reveal the names there");
	expect(course.columns(["name"])).toEqual(["Participant 1"]);
});
