/**
 * Reads the roster (the list of enrolled students) from a platform's gradebook or from a plain table, and reports how
 * the table was understood. Pure.
 */
import { QuorateError } from "../../shared/errors.ts";
import { pluraliseUngrouped } from "../../shared/plural.ts";
import { nameKey, namesAgree } from "./names.ts";
import { cellAt, findPlatformTable, isBlank, type PlatformTable, type Row, type Table } from "./platform-tables.ts";
import { markingLimits, type Roster, type RosterEntry, type SharedList } from "./records.ts";
import { readListedNumber } from "./student-numbers.ts";
import { shortDigest } from "./uploads.ts";

export interface ClassList {
	readonly roster: Roster;
	/** For the teacher: the columns that were used, and the rows that were not. */
	readonly notes: readonly string[];
	/** The list as earlier releases read it, if they found no student numbers in it and this one does. */
	readonly formerRoster?: Roster;
}

export const namesIn = ({ roster }: ClassList): readonly string[] => roster.map(({ student }) => student.name);

/** A course keeps only names, numbers and groups. */
export type ListOwner = "assignment" | "course";

/** Lower-case letters and digits only: `Matr.-Nr.` is `matrnr`. */
const headingKey = (heading: string): string =>
	heading
		.slice(0, markingLimits.nameChars)
		.normalize("NFKD")
		.toLowerCase()
		.replaceAll(/[^\p{L}\p{N}#]/gu, "");

/** For each field, the patterns of its heading, most specific first. */
const headingPatterns = {
	name: [
		/^(fullname|studentname|vollstandigername|nomcomplet|nombrecompleto|lastnamefirstname|namevorname)$/,
		/^(lastname|surname|familyname|nachname|familienname|nomdefamille|apellidos?|cognome|achternaam|sobrenome|efternamn|nazwisko)$/,
		/^(name|nom|nombre|nome|naam)$/,
		/^student$/,
		/^(names|namen?|namn|navn|姓名|students|participants?|teilnehmer|studierende|etudiants?|alumno|estudiante)$/,
	],
	givenName: [/^(firstnames?|givennames?|forenames?|vornamen?|prenom|voornaam|fornamn|imie)$/, /^(nombre|nome)$/],
	number: [
		/^(student|matriculation|matric|registration|reg|roll|id)(number|num|no|nr|#)$/,
		/^(student(id|idnumber|nummer)|sid|sisuserid|idnummer|(matrikel|matr|mat|mtk)(nummer|nr)?|matri(cule|cula|cola))$/,
		/^(id|(user|university|campus)id|uid|(numero|no?)d?etudiant|nralbumu|学号)$/,
		/^(number|nummer|numero|no|nr)$/,
	],
	group: [
		/^(groups?|gruppen?|groupe|grupo|gruppo|groep)(name|nr|no|number)?$/,
		/^(team|equipe|equipo)(name|nr|no|number)?$/,
	],
} as const;
type Field = keyof typeof headingPatterns;
/** -1 if the table has no such column. */
type Columns = { readonly [field in Field]: number };

const fieldLabels = { name: "name", givenName: "first name", number: "student number", group: "group" } as const;
/** Titles and notes can precede the headings. */
const headerRowsMax = 100;

function findColumns(header: Row): Columns {
	const plainKeys = header.map(headingKey);
	// Alone, "First" or "Last" may be a date or a score.
	const isPair = plainKeys.includes("first") && plainKeys.includes("last");
	const keys = isPair ? plainKeys.map((key) => key.replace(/^(first|last)$/, "$1name")) : plainKeys;
	const find = (patterns: readonly RegExp[], takenColumn = -1): number =>
		patterns
			.map((pattern) => keys.findIndex((key, column) => column !== takenColumn && pattern.test(key)))
			.find((column) => column >= 0) ?? -1;
	const name = find(headingPatterns.name);
	return {
		name,
		givenName: find(headingPatterns.givenName, name),
		number: find(headingPatterns.number),
		group: find(headingPatterns.group),
	};
}

/** The index of the first row with the most known headings, one of them a name; -1 if there is none. */
function findHeaderIndex(table: Table): number {
	const scores = table
		.slice(0, headerRowsMax)
		.map(findColumns)
		.map((columns) => (columns.name < 0 ? 0 : Object.values(columns).filter((column) => column >= 0).length));
	const bestScore = Math.max(0, ...scores);
	return bestScore === 0 ? -1 : scores.indexOf(bestScore);
}

function readName(row: Row, columns: Columns): string {
	const listedName = cellAt(row, columns.name);
	const givenName = cellAt(row, columns.givenName);
	const includesGivenName = namesAgree(givenName, listedName) && nameKey(givenName) !== nameKey(listedName);
	return (includesGivenName ? listedName : `${givenName} ${listedName}`).trim().slice(0, markingLimits.nameChars);
}

const summaryLabelPattern =
	/^((grand|sub|class)?totals?|sum|average|mean|median|count|(gesamt)?summe|(ins)?gesamt|anzahl|durchschnitt|mittelwert|moyenne|totale|totaal|numberof)?\d*(students?|studierende|participants|teilnehmende)?\d*$/;

/** `Total`, `Total: 13 students` and `13` are no names. `Anna Sum` and `Student 13` are. */
function isSummaryRow(row: Row, name: string, columns: Columns): boolean {
	const isLabel = (text: string): boolean =>
		/\p{L}/u.test(text) && !/^student\d*$/.test(headingKey(text)) && summaryLabelPattern.test(headingKey(text));
	return isLabel(name) || /^[\d.,\s]+$/.test(name) || isLabel(cellAt(row, columns.number));
}

/** A column `No.` with 1, 2, 3 counts the rows. */
function isRowCounter(heading: string, cells: readonly string[]): boolean {
	return /^n[or]$/.test(headingKey(heading)) && cells.every((cell, index) => Number(cell) === index + 1);
}

/** Students without a group must not become one. */
function readGroup(row: Row, column: number): string {
	const cell = cellAt(row, column);
	return /^(na|none|nogroup|keine|aucun|alone|)$/.test(headingKey(cell).replace("#", "")) ? "" : cell;
}

function toEntries(rows: Table, columns: Columns): Roster {
	const occurrences = new Map<string, number>();
	return rows.map((row): RosterEntry => {
		const name = readName(row, columns);
		const number = readListedNumber(cellAt(row, columns.number)) ?? "";
		const key = `${nameKey(name)}\n${number}`;
		occurrences.set(key, (occurrences.get(key) ?? 0) + 1);
		const id = `student-${shortDigest(number === "" ? `${key}\n${occurrences.get(key)}` : key).slice(0, 10)}`;
		return { student: { id, name, number, account: null }, alias: "", labels: [readGroup(row, columns.group)] };
	});
}

/** The students get the same ids as from a plain table. */
export function rosterOf(students: SharedList): Roster {
	const rows = students.map(({ name, number, group }) => [name, number, group]);
	return toEntries(rows, { name: 0, givenName: -1, number: 1, group: 2 });
}

function describeColumns(header: Row, columns: Columns): string {
	const used = (Object.keys(fieldLabels) as Field[])
		.filter((field) => columns[field] >= 0)
		.map((field) => `“${cellAt(header, columns[field])}” (${fieldLabels[field]})`);
	return `Columns used: ${used.join(", ")}.${columns.number < 0 ? " No column of student numbers was found." : ""}`;
}

function roundedNumberNotes(rows: Table, numberColumn: number): readonly string[] {
	const rounded = rows.map((row) => cellAt(row, numberColumn)).filter((cell) => readListedNumber(cell) === null);
	if (rounded.length === 0) return [];
	return [
		`A spreadsheet has rounded ${pluraliseUngrouped(rounded.length, "student number")}, such as ${rounded[0]}. Only the name identifies these students.`,
	];
}

function readPlainList([header = [], ...body]: Table, found: Columns): ClassList {
	const isRepeatedHeader = (row: Row): boolean =>
		[found.name, found.number].every((column) => cellAt(row, column) === cellAt(header, column));
	const filledRows = body.filter((row) => !isBlank(row) && !isRepeatedHeader(row));
	const rows = filledRows.filter((row) => {
		const name = readName(row, found);
		return /[\p{L}\p{N}]/u.test(name) && !isSummaryRow(row, name, found);
	});
	const numberCells = rows.map((row) => cellAt(row, found.number));
	const columns = isRowCounter(cellAt(header, found.number), numberCells) ? { ...found, number: -1 } : found;
	const skippedCount = filledRows.length - rows.length;
	return {
		roster: toEntries(rows, columns),
		notes: [
			describeColumns(header, columns),
			...(skippedCount === 0
				? []
				: [`Left out: ${pluraliseUngrouped(skippedCount, "row")} with a total or without a name.`]),
			...roundedNumberNotes(rows, columns.number),
		],
	};
}

const findBrightspaceColumn = (header: Row): number => header.map(headingKey).indexOf("orgdefinedid");

/**
 * Reads Brightspace's `OrgDefinedId` if no other column has student numbers. Its exports put `#` before each id, so that
 * a spreadsheet keeps the zeros. `#REF!` and `#NAME?` are a spreadsheet's errors.
 */
function readWithBrightspaceIds([header = [], ...body]: Table, found: Columns): ClassList {
	const list = readPlainList([header, ...body], found);
	const number = findBrightspaceColumn(header);
	if (number < 0 || list.roster.some(({ student }) => student.number !== "")) return list;
	const rows = body.map((row) =>
		row.map((cell, column) => (column === number ? cell.trim().replace(/^'?#(?!.*[!?]$)/, "") : cell)),
	);
	return { ...readPlainList([header, ...rows], { ...found, number }), formerRoster: list.roster };
}

function latenessNotes(statusColumn: number, owner: ListOwner): readonly string[] {
	if (owner === "course")
		return ["The course does not keep who was late. For that, open this worksheet in its assignment."];
	return statusColumn < 0 ? ["No status column was found, so Quorate cannot tell who handed in late."] : [];
}

function readPlatformList(platformTable: PlatformTable, owner: ListOwner): ClassList {
	const { platform, header, rows, nameColumns, numberColumn, statusColumn } = platformTable;
	const groupColumn = findColumns(header).group;
	const studentRows = rows.flatMap(({ cells, entry }) => (entry === null ? [] : [cells]));
	const describe = (column: number, label: string): readonly string[] =>
		column < 0 ? [] : [`“${cellAt(header, column)}” (${label})`];
	const shared = [
		...nameColumns.flatMap((column) => describe(column, fieldLabels.name)),
		...describe(numberColumn, fieldLabels.number),
		...describe(groupColumn, fieldLabels.group),
	];
	const identifier = platform === "moodle" ? "Moodle's identifier" : "Canvas's ID";
	const used = owner === "course" ? shared : [identifier, ...shared, ...describe(statusColumn, "lateness")];
	return {
		roster: rows.flatMap(({ cells, entry }) =>
			entry === null ? [] : { ...entry, ...(groupColumn >= 0 && { group: readGroup(cells, groupColumn) }) },
		),
		notes: [
			`Columns used: ${used.join(", ")}.`,
			...(platform === "moodle" ? latenessNotes(statusColumn, owner) : []),
			...roundedNumberNotes(studentRows, numberColumn),
		],
	};
}

const namePattern = /^\p{L}[\p{L}\p{M}.,'’-]*(\s+[\p{L}\p{M}.,'’-]+){0,6}$/u;
const numberPattern = /^\D{0,3}\d[\d.,]{2,}\w?$/;

/** The first column in which most cells fit the pattern and vary, unlike a term or a status; -1 if there is none. */
function guessColumn(rows: Table, pattern: RegExp): number {
	return (rows[Math.floor(rows.length / 2)] ?? []).findIndex((_, column) => {
		const cells = rows.map((row) => cellAt(row, column)).filter((cell) => pattern.test(cell));
		return cells.length > rows.length / 2 && new Set(cells).size > cells.length / 4;
	});
}

/** Without a heading of its own, the cell after a name is the rest of that name: `Vance,Tom` or `Tom;Vance`. */
function joinSplitNames(rows: Table, column: number): Table {
	const isOneWord = (row: Row): boolean => !/\s/.test(cellAt(row, column));
	const areAllSplit = rows.filter(isOneWord).length > rows.length / 2;
	return rows.map((row) =>
		(areAllSplit || isOneWord(row)) && namePattern.test(cellAt(row, column + 1))
			? row.with(column, `${cellAt(row, column)} ${cellAt(row, column + 1)}`)
			: row,
	);
}

/** Titles and unknown headings precede the first row with a name and, if the list has numbers, a number. */
function readWithoutHeadings(table: Table): ClassList {
	const rows = table.filter((row) => !isBlank(row));
	const [name, number] = [guessColumn(rows, namePattern), guessColumn(rows, numberPattern)];
	const start = rows.findIndex(
		(row) => namePattern.test(cellAt(row, name)) && (number < 0 || /\d/.test(cellAt(row, number))),
	);
	const firstRow = rows[0]?.join(", ").slice(0, markingLimits.nameChars);
	if (firstRow === undefined) throw noStudentsError("it is empty");
	const isGroupColumn = findColumns(rows[0] ?? []).group === name;
	if (start < 0 || isGroupColumn) throw noStudentsError(`no column has only names. It begins with “${firstRow}”`);
	const header = Array.from({ length: Math.max(name, number) + 1 }, (_, column) => `column ${column + 1}`);
	const body = joinSplitNames(rows.slice(start), name);
	const { roster, notes } = readPlainList([header, ...body], { name, number, givenName: -1, group: -1 });
	const guess = `No known headings were found, so no groups either. The first student is ${roster[0]?.student.name}.`;
	return { roster, notes: [guess, ...notes] };
}

/** @returns null if the table has no known headings */
function readWithHeadings(table: Table, owner: ListOwner = "assignment"): ClassList | null {
	const headerIndex = findHeaderIndex(table);
	const platformTable = findPlatformTable(table, { hasPlainHeadings: headerIndex >= 0 });
	if (platformTable !== null) return readPlatformList(platformTable, owner);
	if (headerIndex < 0) return null;
	const [header = [], ...body] = table.slice(headerIndex);
	return readWithBrightspaceIds(
		[header, ...(header.length === 1 ? joinSplitNames(body, 0) : body)],
		findColumns(header),
	);
}

export const hasListedStudents = (table: Table): boolean => (readWithHeadings(table)?.roster.length ?? 0) > 0;

const noStudentsError = (cause: string): QuorateError =>
	new QuorateError("usage", `This file lists no students: ${cause}`, {
		advice:
			"Use a Moodle grading worksheet, a Canvas or Brightspace gradebook, or a table with the headings name and number.",
	});

/** Brightspace exports names only on request. Without them, its table can resemble a translated Moodle worksheet. */
function requireBrightspaceNames(table: Table): void {
	const headerIndex = table.slice(0, headerRowsMax).findIndex((row) => findBrightspaceColumn(row) >= 0);
	if (headerIndex < 0 || findHeaderIndex(table) >= 0) return;
	if (
		guessColumn(
			table.slice(headerIndex + 1).filter((row) => !isBlank(row)),
			namePattern,
		) >= 0
	)
		return;
	throw new QuorateError("usage", "This export from Brightspace has no names", {
		advice: "Export the grades again, and tick “Last Name” and “First Name” under “User Details”.",
	});
}

/** @throws QuorateError `usage` */
export function readClassList(table: Table, owner: ListOwner = "assignment"): ClassList {
	requireBrightspaceNames(table);
	const { roster, notes, formerRoster } = readWithHeadings(table, owner) ?? readWithoutHeadings(table);
	if (roster.length === 0) throw noStudentsError("no name follows the headings");
	if (roster.length > markingLimits.students)
		throw new QuorateError(
			"usage",
			`The class list has ${roster.length} students; the limit is ${markingLimits.students}`,
		);
	const distinct = [...new Map(roster.map((entry) => [entry.student.id, entry])).values()];
	const repeatedCount = roster.length - distinct.length;
	const repeatedNotes =
		repeatedCount === 0 ? [] : [`Left out: ${pluraliseUngrouped(repeatedCount, "row")} with a repeated student.`];
	return {
		roster: distinct,
		...(formerRoster !== undefined && { formerRoster }),
		notes: [`The class list has ${pluraliseUngrouped(distinct.length, "student")}.`, ...notes, ...repeatedNotes],
	};
}
