import { expect, test } from "vitest";
import { readRoster } from "./platform-tables.ts";

test.each([
	["First name,Last name,ID number,Email address", "Ada,Lovelace,s41,ada@example.org", "s41"],
	["Name,Vorname,Matrikelnummer", "Lovelace,Ada,41", "41"],
	["Full name,First name,Student ID", "Ada Lovelace,Ada,41", "41"],
	["number,name,group,year", "s41,Ada Lovelace,1,2025", "s41"],
	["Name,ID,Section", "Ada Lovelace,7,A", ""],
])("a class list with the headings %s is read as a plain list", (header, row, number) => {
	const roster = readRoster([header.split(","), row.split(",")]);
	expect(roster.map(({ student }) => student)).toMatchObject([{ name: "Ada Lovelace", number, account: null }]);
});
