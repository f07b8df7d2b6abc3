/** Workbooks and CSV files, as LibreOffice reads and saves them if it is installed. */
import { execFileSync, spawnSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { pathToFileURL } from "node:url";
import { expect, test } from "vitest";
import { formatWorkbook } from "../../../src/main/teaching/marking/workbook.ts";
import { runCli } from "../../support/hosts/command-line.ts";
import { hasProgram } from "../../support/other-programs.ts";
import { buildHandIn, Course } from "./course.ts";
import { awkwardTexts } from "./workbooks.ts";

const hasLibreOffice = hasProgram("soffice");

test.skipIf(!hasLibreOffice)(
	"LibreOffice opens the workbook with the values of the CSV file (if installed)",
	async () => {
		const course = new Course({ a: buildHandIn("Zoë Holt", {}, "0501"), b: buildHandIn("Tom Vance", {}, "502") });
		await course.mark({ set: ["Tom Vance:one-link/why=1.5"] });
		const args = ["mark", course.file("in"), "--key", course.file("key.json"), "--out", course.file("marks.xlsx")];
		expect(await runCli(args)).toMatchObject({ code: 0 });
		const table = ["text", ...awkwardTexts].map((text) => [text]);
		course.write("texts.xlsx", await formatWorkbook(table, "Texts"));
		const profile = `-env:UserInstallation=${pathToFileURL(course.file("profile"))}`;
		// Commas, double quotes and UTF-8.
		const filter = "csv:Text - txt - csv (StarCalc):44,34,76";
		const convert = ["--headless", "--convert-to", filter, "--outdir", "converted", "marks.xlsx", "texts.xlsx"];
		execFileSync("soffice", [profile, ...convert], { cwd: course.path, stdio: "ignore" });
		expect(course.rows("converted/marks.csv")).toEqual(course.rows());
		expect(course.columns(["number", "points"], "converted/marks.csv")).toEqual(["502|5.5", "0501|4"]);
		expect(course.columns(["text"], "converted/texts.csv")).toEqual(awkwardTexts);
	},
	120_000,
);

test.runIf(hasLibreOffice)(
	"texts.csv keeps its points, comments and extra columns when LibreOffice saves it with a German locale",
	async () => {
		const comments = ["=1+1", '- schön;\n- "gut"', "007", "1/2", "12 Mai", "(5)", "falsch"];
		const course = new Course(Object.fromEntries(comments.map((_, index) => [index, buildHandIn(`Student ${index}`)])));
		await course.mark();
		course.editTexts(({ file }) => ({
			points: "1,5",
			comment: comments[Number(file)] ?? "",
			Notiz: "prüfen",
			Raum: "007",
		}));
		await course.mark();
		const pages = course.pages();
		// Filter options: separator, quote, character set (76: UTF-8, 1: Windows-1252), first line, formats, language
		// (1031: German).
		const filter = "Text - txt - csv (StarCalc)";
		const profile = `-env:UserInstallation=${pathToFileURL(course.file("profile"))}`;
		const options = [
			`--infilter=${filter}:44,34,76,1,,1031,false,true`,
			"--convert-to",
			`csv:${filter}:59,34,1,1,,1031`,
			"--outdir",
			course.path,
		];
		spawnSync("soffice", [profile, "--headless", ...options, course.file("marks/texts.csv")], {
			env: { ...process.env, LC_ALL: "de_DE.UTF-8" },
		});
		const saved = readFileSync(course.file("texts.csv"), "latin1");
		expect(saved).toMatch(/;1,5;.*prüfen/);
		course.write("marks/texts.csv", Buffer.from(saved.replace(";1,5;", ";0,5;"), "latin1"));
		const warnings = (await course.mark()).match(/^quorate: .*/gm);
		expect(warnings).toEqual([expect.stringMatching(/read it as Windows-1252.*schön/)]);
		expect(course.columns(["points"])).toEqual(comments.map((_, index) => (index === 0 ? "4.5" : "5.5")));
		expect(course.read("marks/texts.csv").match(/;prüfen;'007\r\n/g)).toHaveLength(comments.length);
		expect(course.pages().slice(1)).toEqual(pages.slice(1));
	},
);
