/** Every command that writes a file refuses the extension of another format, and leaves nothing behind. */
import { readdirSync } from "node:fs";
import { afterAll, beforeAll, expect, test } from "vitest";
import { enterFolder, runCli } from "../../support/hosts/command-line.ts";
import { TempFolder } from "../../support/temp-folder.ts";

const folder = new TempFolder();
let leaveFolder: () => void;

beforeAll(async () => {
	leaveFolder = enterFolder(folder.path);
	for (const name of ["a.quorate", "b.quorate"])
		expect(await runCli(["run", "ping", "--until", "1s", "--save", name])).toMatchObject({ code: 0 });
});
afterAll(() => {
	leaveFolder();
	folder.remove();
});

test.each([
	["run ping --save run.json", "ends in .quorate"],
	["run --fork a.quorate --from 500ms --save run.csv", "ends in .quorate"],
	["sweep ping --seeds 1 --out runs.xlsx", "ends in .csv"],
	["search ping --out result.csv", "ends in .json"],
	["search ping --save found.zip", "ends in .quorate"],
	["test echo.js --workload echo --save run.html", "ends in .quorate"],
	["export a.quorate --format csv-excel --out events.xlsx", "ends in .csv or .tsv"],
	["export a.quorate --format svg-timeline --out timeline.png", "ends in .svg"],
	["export a.quorate --format html --out report.pdf", "ends in .html"],
	["export a.quorate b.quorate --format csv --out events.csv", "a folder is needed"],
	["lessons split-brain --format qti --out questions.xml", "ends in .zip"],
	["exercise broadcast broadcast.js", "a folder is needed"],
	["assignment new split-brain --out week.json", "a folder is needed"],
	["assignment work week.assignment.json --name Ada --out ada.quorate", "a folder is needed"],
])("quorate %s is refused", async (line, advice) => {
	const { code, out, err } = await runCli(line.split(" "));
	expect([code, out + err]).toEqual([2, expect.stringContaining(advice)]);
	expect(readdirSync(folder.path).sort()).toEqual(["a.quorate", "b.quorate"]);
});
