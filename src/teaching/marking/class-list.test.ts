import { expect, test } from "vitest";
import { type ClassList, readClassList } from "./class-list.ts";

const read = (...lines: readonly string[]): ClassList => readClassList(lines.map((line) => line.split(";")));
const students = ({ roster }: ClassList): readonly string[] =>
	roster.map(({ student }) => `${student.name}|${student.number}`);

test.each([
	["First name;Last name;ID number;Email address", "Ada;Lovelace;s41;ada@example.org", "s41"],
	["Name;Vorname;Matrikelnummer", "Lovelace;Ada;41", "41"],
	["Nr.;Nachname;Vorname;Matr.-Nr.", "1;Lovelace;Ada;41", "41"],
	["Nom;Prénom;N° étudiant", "Lovelace;Ada;41", "41"],
	["Nombre;Apellidos;ID", "Ada;Lovelace;41", "41"],
	["Full name;First name;Student ID", "Ada Lovelace;Ada;41", "41"],
	["number;name;group;year", "s41;Ada Lovelace;1;2025", "s41"],
	["ID;name;group;year", "s41;Ada Lovelace;1;2025", "s41"],
	["Name;ID;Section", "Ada Lovelace;7;A", "7"],
	["ID;Student Name;SID", "7;Ada Lovelace;41", "41"],
	["No.;Name", "1;Ada Lovelace", ""],
	["OrgDefinedId;Username;Last Name;First Name;End-of-Line Indicator", "#0041;#ada;Lovelace;Ada;#", "0041"],
	[
		"OrgDefinedId;Last Name;First Name;Quiz Numerator;Quiz Denominator;End-of-Line Indicator",
		"#41;Lovelace;Ada;7;20;#",
		"41",
	],
	["Name;Username;Org Defined ID;Role", "Ada Lovelace;ada;A0041;Student", "A0041"],
	["No.;first_name;last_name;org_defined_id", "1;Ada;Lovelace;#A00", "A00"],
	["OrgDefinedId;Name;Student number", "#7;Ada Lovelace;41", "41"],
	["OrgDefinedId;Name", "#;Ada Lovelace", ""],
	["OrgDefinedId;Name", "#N/A;Ada Lovelace", ""],
	["OrgDefinedId;Name", "#REF!;Ada Lovelace", ""],
])("a class list with the headings %s is read as a plain list", (header, row, number) => {
	const { roster } = read(header, row);
	expect(roster.map(({ student }) => student)).toMatchObject([{ name: "Ada Lovelace", number, account: null }]);
});

test.each([
	["101.0", "101"],
	["101,00", "101"],
	["1.01E+02", "101"],
	["1,0100E+02", "101"],
	["'0101", "0101"],
	['="0101"', "0101"],
	["0101", "0101"],
	["12.50", "12.50"],
	["1E5", "1E5"],
])("the cell %s is the student number %s", (cell, number) => {
	expect(students(read("name;number", `Ada;${cell}`))).toEqual([`Ada|${number}`]);
});

test("a number that a spreadsheet has rounded is reported, and is not padded with zeros", () => {
	const list = read("name;number", "Ada;4.1E+07", "Ada;4.1E+07");
	expect(students(list)).toEqual(["Ada|", "Ada|"]);
	expect(list.notes.join(" ")).toContain("rounded 2 student numbers, such as 4.1E+07");
});

test("titles, repeated headings and totals are no students, and the notes name the columns", () => {
	const list = read(
		"Name;Distributed Systems",
		"Matr.-Nr.;Name;Email",
		"41;Anna Sum;",
		"Matr.-Nr.;Name;Email",
		"42;Student 2;",
		"2;Total;",
		"Summe;2;",
		";Total: 2 students;",
	);
	expect(students(list)).toEqual(["Anna Sum|41", "Student 2|42"]);
	expect(list.notes).toEqual([
		"The class list has 2 students.",
		"Columns used: “Name” (name), “Matr.-Nr.” (student number).",
		"Left out: 3 rows with a total or without a name.",
	]);
});

test("a German worksheet, whose first headings are ID and Name, is not a plain list", () => {
	const { roster } = read("ID;Name;Bewertung;Bestwertung;Geändert", "Teilnehmer/in7;Ada;;10,00;-");
	expect(roster.map(({ student }) => student.id)).toEqual(["moodle-7"]);
});

test("the notes on a worksheet name its status column, or say that lateness is unknown", () => {
	const notesWith = (heading: string): string =>
		read(`Identifier;Full name;${heading};Grade;Maximum grade`, "Participant 7;Ada;Submitted;;10").notes.join(" ");
	expect(notesWith("Status")).toContain("“Full name” (name), “Status” (lateness).");
	expect(notesWith("Other")).toContain("cannot tell who handed in late");
});

test.each([
	["one name on each line", ["Ada Lovelace", "", "Ben Okoro"], ["Ada Lovelace|", "Ben Okoro|"]],
	["a title and a name with a comma", ["Class 3b", "Ada Lovelace", "Okoro; Ben"], ["Ada Lovelace|", "Okoro Ben|"]],
	["one heading and names with commas", ["Name", "Lovelace; Ada", "Okoro; Ben"], ["Lovelace Ada|", "Okoro Ben|"]],
	["a date under Last", ["Student;Last;ID", "Ada Lovelace;2026-01-01;0041"], ["Ada Lovelace|0041"]],
	["no headings", ["Ada Lovelace;0041;Red", "Ben Okoro;0042;Blue"], ["Ada Lovelace|0041", "Ben Okoro|0042"]],
	["a counter and two name columns", ["1;Ada;Okoro;041", "2;Ben;Okoro;042"], ["Ada Okoro|041", "Ben Okoro|042"]],
	["cells like a worksheet's", ["s141;Ada Holt;1;2025", "s142;Ben Ruiz;1;2025"], ["Ada Holt|s141", "Ben Ruiz|s142"]],
	[
		"unknown headings",
		["Etunimi;Sukunimi;Opiskelijanumero", "Ada;Lovelace;141", "Ben;Okoro;142"],
		["Ada Lovelace|141", "Ben Okoro|142"],
	],
	["Polish headings", ["Nazwisko;Imię;Nr albumu", "Lovelace;Ada;41"], ["Ada Lovelace|41"]],
])("a class list with %s is read", (_, lines, expected) => {
	expect(students(read(...lines))).toEqual(expected);
});

test.each([
	[[""], "it is empty"],
	[["number;group", "141;Red", "142;Blue"], "no column has only names"],
	[["name;number"], "no name follows the headings"],
	[["email;id", "ada@example.org;141", "ben@example.org;142"], "no column has only names. It begins with “email, id”"],
])("the table %j is refused with its cause", (lines, cause) => {
	expect(() => read(...lines)).toThrow(cause);
});

test("an export from Brightspace without names is refused with its cause", () => {
	const header = "OrgDefinedId;Username;Quiz Numerator;Quiz Denominator;End-of-Line Indicator";
	expect(() => read(header, "#41;#ada;7;20;#", "#42;#ben;;20;#")).toThrow("from Brightspace has no names");
});
