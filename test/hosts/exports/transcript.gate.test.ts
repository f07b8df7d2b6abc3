// Also runs under Wine.
/** The report includes what was typed in a shell and what was answered. */
import { readFileSync } from "node:fs";
import { afterAll, expect, test } from "vitest";
import { descendants, parseMarkup, rowsOf, textOf } from "../../simulator/pictures/markup.ts";
import { runCli } from "../../support/hosts/command-line.ts";
import { testNeeding } from "../../support/system-needs.ts";
import { TempFolder } from "../../support/temp-folder.ts";

const folder = new TempFolder();
afterAll(() => folder.remove());
let sessionCount = 0;

async function saveRun(lab: string, options: readonly string[], commands: readonly string[] = []): Promise<string> {
	const session = folder.file(`${lab}-${++sessionCount}.quorate`);
	const timed = commands.flatMap((command) => ["--at", command]);
	await runCli(["run", lab, "--seed", "1", "--executor", "inline", "--save", session, ...options, ...timed]);
	return session;
}

async function reportOf(session: string, ...options: readonly string[]): Promise<string> {
	const report = `${session}${options.join("")}.html`;
	await runCli(["export", session, "--format", "html", "--no-why", "--out", report, ...options]);
	return readFileSync(report, "utf8");
}

/** The cell of the terminal, and that of the wait. */
const transcriptOf = (html: string): readonly (readonly string[])[] =>
	rowsOf(parseMarkup(html, "text/html"), "Terminal").map((cells) => cells.slice(-2).map(textOf));

test("the report of the one computer has each line with its answer, as text", async () => {
	const lines = ["echo '<script>é</script>' > a", "cat a", "cat missing", "primes 1000 &", "wait", "primes 9000000"];
	const commands = [...lines.map((line, index) => `${3 + index}s ask laptop "${line}"`), "9s crash laptop"];
	const session = await saveRun("one-computer", ["--free-play", "--until", "10s"], commands);
	const html = await reportOf(session);
	const rows = transcriptOf(html);
	expect(rows.map(([terminal = ""]) => terminal.replaceAll(/\s+/g, " "))).toEqual([
		"$ echo '<script>é</script>' > a",
		"$ cat a <script>é</script>",
		"$ cat missing cat: missing: No such file or directory",
		"$ primes 1000 & [1]",
		"$ wait",
		"[1] Done primes 1000 there are 168 primes up to 1000",
		"$ primes 9000000",
	]);
	expect(rows.at(-1)?.[1]).toBe("lost in a crash");
	expect(html).toMatch(/I typed 6 lines in the terminal\. I gave 1 other command\. .{0,30}laptop crashes/);
	expect(html).not.toContain("<script");
	expect(html).toContain("<details open>\n<summary>What was typed and answered");
	expect(textOf(parseMarkup(html.replace(/<style>.*?<\/style>/s, ""), "text/html"))).not.toMatch(
		/.{0,40}\bnodes?\b.{0,20}/i,
	);
	// The timeline of states has the commands on the laptop's lane.
	expect(/<desc id="states-text">(.*?)<\/desc>/s.exec(html)?.[1]).toMatch(/laptop: .*cat a from .*primes 9000000 from/);

	const part = transcriptOf(await reportOf(session, "--from", "4900ms", "--to", "6100ms"));
	expect(part.map(([terminal = ""]) => terminal.split(/\s+/, 3).join(" "))).toEqual(["$ cat missing", "$ primes 1000"]);
	expect(part.at(-1)?.[1]).toBe("no answer yet");
});

testNeeding("jspi", "a program's lines are those of the terminal, with its input and its exit status", async () => {
	const lines = [`echo 'print(0, end=chr(13)); print(input()); exit(3)' > a.py`, "python a.py", "Ada"];
	const commands = lines.map((line) => `3s ask laptop "${line}"`);
	const rows = transcriptOf(await reportOf(await saveRun("one-computer", ["--free-play", "--until", "9s"], commands)));
	expect(rows.slice(1).map(([terminal = ""]) => terminal.replaceAll(/\s+/g, " "))).toEqual([
		"$ python a.py Ada Ada The program ended with status 3.",
	]);
});

testNeeding("jspi", "the report lists each program as it was when it ran, as text", async () => {
	const lines = [
		"echo 'print(0)' > a.py; python a.py",
		`echo 'x = "</li><script>"' > b.py; echo 'import b' > a.py; echo '' >> a.py; echo 'print(b.x)' >> a.py`,
		"python a.py; python a.py; echo 'never run' > a.py",
	];
	const commands = lines.map((line) => `3s ask laptop ${JSON.stringify(line)}`);
	const html = await reportOf(await saveRun("one-computer", ["--free-play", "--until", "20s"], commands));
	const listings = descendants(parseMarkup(html, "text/html"), "ol").filter((list) =>
		list.getAttribute("class")?.includes("listing"),
	);
	expect(listings.map((list) => descendants(list, "li").map(textOf))).toEqual([
		["import b", "", "print(b.x)"],
		["print(0)"],
		['x = "</li><script>"'],
	]);
	expect(html).toMatch(
		/I ran a\.py\..*a\.py, run 2 times, last at .*An earlier version of a\.py, run at .*b\.py, loaded by/s,
	);
	expect(html).not.toContain("<script");
});

test("an older shell has a folded transcript, and a lab without a shell has none", async () => {
	const html = await reportOf(await saveRun("budget-pdf", ["--until", "4s"], ['3s ask laptop "date"']));
	expect(transcriptOf(html).map(([terminal]) => terminal)).toContainEqual(expect.stringMatching(/^\$ date/));
	expect(html).toContain("<details>\n<summary>What was typed and answered");
	expect(await reportOf(await saveRun("ping", ["--until", "1s"]))).not.toContain("What was typed");
});

test("a command that was held up counts once, in the summary and in the chart", async () => {
	const commands = ['4s ask laptop "echo a > a"', "6s cut laptop hall for 8s", '7s ask laptop "cat a"'];
	const html = await reportOf(await saveRun("one-computer", ["--free-play", "--until", "20s"], commands));
	expect(html.match(/\d+ (of \d+ commands were answered|served)/g)?.slice(0, 2)).toEqual([
		"2 of 2 commands were answered",
		"2 served",
	]);
});
