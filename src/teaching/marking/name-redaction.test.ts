import { expect, test } from "vitest";
import { createNameRedactor, wordsIn } from "./name-redaction.ts";

const classmates = ["José María Núñez", "Will Long", "the leader", "Ben Okoro"].map((name) => ({ name, number: "" }));
const redactor = createNameRedactor(classmates, new Set(["klein"]));
const lessonWords = wordsIn("Why does Alice wait for the leaders?");
const redact = (text: string, name: string, groupNames: readonly string[] = []): string =>
	redactor(text, { authors: [{ name, number: "0041001" }], groupNames, lessonWords });

test.each([
	["// Author: José María Núñez (0041001)", "// Author: NAME (NAME)"],
	["nunez, jose: done", "NAME: done"],
	["jose.nunez@example.org", "NAME@example.org"],
	["const JoseNunez = 1;", "const NAME = 1;"],
	["José thinks so. regards, maria", "NAME thinks so. regards, NAME"],
	["let joseTimer = JOSE_MAX + nunez2; // José's idea", "let NAMETimer = NAME_MAX + NAME2; // NAME's idea"],
	["Joseph and Marianne", "Joseph and Marianne"],
	["Thanks to Will Long's idea, and to Ben", "Thanks to NAME's idea, and to NAME"],
	["It will long for the leader. Will it?", "It will long for the leader. Will it?"],
])("%s is shown as %s", (text, expected) => {
	expect(redact(text, "José María Núñez")).toBe(expected);
});

test.each([
	[
		"Will Long",
		"Will it wait? It will. Long delays are long.\nRegards, Will",
		"Will it wait? It will. Long delays are long.\nRegards, NAME",
	],
	["Will Long", "I, Will, think so. Will here. -- Long", "I, NAME, think so. NAME here. -- NAME"],
	["Max Li", "// Max\nconst max = Math.max(MAX, maxTerm);", "// NAME\nconst max = Math.max(MAX, maxTerm);"],
	["Promise Do", "return new Promise(run); // Do it later", "return new Promise(run); // Do it later"],
	["An Do", "They do an election. An Do (an.do@example.org)", "They do an election. NAME (NAME@example.org)"],
	["Eva Klein", "Der Wert ist klein. Gruß, Klein", "Der Wert ist klein. Gruß, NAME"],
	["Alice Ray", "Then Alice waits.\n- Alice", "Then Alice waits.\n- NAME"],
	["王小明", "我是王小明同学", "我是NAME同学"],
])("the name %s leaves the ordinary words of %j", (name, text, expected) => {
	expect(redact(text, name)).toBe(expected);
});

test.each([
	[
		"Byzantine Generals",
		"By Byzantine Generals, on the byzantine generals problem",
		"By NAME, on the byzantine generals problem",
	],
	["Team Red (B)", "// team_red_b: the red team", "// NAME: the red team"],
	["3", "3 nodes", "3 nodes"],
	["Raft", "Raft elects one", "Raft elects one"],
])("the group name %s is removed from %j only as a name", (group, text, expected) => {
	expect(redact(text, "Ana Ruiz", [group])).toBe(expected);
});
