// Also runs under Wine.
import { expect, test } from "vitest";
import { correctKeyFile } from "../../../src/main/teaching/marking/key-file.ts";
import { stableHash } from "../../../src/teaching/lesson/shuffle.ts";
import { formatTicks, parseTicks, selectTicks } from "../../../src/teaching/marking/criteria.ts";
import { Course, worksheetHeader } from "./course.ts";
import { criteriaHandIns, criteriaKey } from "./criteria-course.ts";

const question = "one-link/why";
const ticked = "criteria ticked";

async function setUp({ withAnswers = true } = {}) {
	const course = new Course(criteriaHandIns);
	course.write("key.json", JSON.stringify(criteriaKey));
	await course.mark({ withAnswers });
	const enter = (column: string, cells: readonly string[]): Promise<string> => {
		course.editTexts(({ name = "" }) => ({ [column]: cells[Number(name.at(-1)) - 1] ?? "" }));
		return course.mark({ withAnswers });
	};
	return { course, enter, points: () => course.columns([question]) };
}

test("every set of ticks is read back, and other text is refused", () => {
	for (let bits = 0; bits < 1_024; bits++) {
		const ticks = selectTicks((index) => ((bits >> index) & 1) === 1);
		expect(parseTicks(formatTicks(ticks).toLowerCase())).toEqual(ticks);
	}
	for (const typed of ["1", "A-C", "all", "aa", ",", "x"]) expect(parseTicks(typed), typed).toBeNull();
});

test("ticks give equal shares, and a criterion's new points reach every answer without points of its own", async () => {
	const { course, enter, points } = await setUp();
	await enter(ticked, ["a", "A, B, C", "none"]);
	expect(points()).toEqual(["0.67", "2", "0"]);
	await enter(ticked, ["A", "ABC", "A"]);
	await course.mark({ set: [`Student 3:${question}=0.25`], criterion: [`${question}:A=1.5`] });
	expect(points()).toEqual(["1.5", "2", "0.25"]);
	expect(course.pages()[0]).toMatch(/<strong>latency.*Met \(1.5 points\).*both travel.*Not met/s);
	expect(course.pages()[2]).not.toContain("1.5 points");
	expect(await course.mark({ criterion: [`${question}:a=0`] })).toContain("add up to only 1.33 of 2 points");
	await enter(ticked, ["", "B", "A"]);
	expect(points()).toEqual(["to mark", "0.67", "0.25"]);
});

test("a criterion that does not exist gives no points and is reported", async () => {
	const { course, enter, points } = await setUp();
	expect(await enter(ticked, ["A D"])).toContain("You ticked D");
	expect(points()[0]).toBe("to mark");
	await expect(course.mark({ criterion: [`${question}:D=1`] })).rejects.toThrow("no criterion");
	await expect(enter(ticked, ["1,2"])).rejects.toThrow("expected the letters");
});

test("ticks follow a corrected maximum, and return for review with a new model answer", async () => {
	const { course, enter, points } = await setUp();
	await enter(ticked, ["A", "B", "C"]);
	await course.mark({ criterion: [`${question}:A=1`] });
	correctKeyFile(course.file("key.json"), { question, points: "6" });
	expect(await course.mark()).not.toContain("LOOK");
	correctKeyFile(course.file("key.json"), { question, answer: "Latency." });
	expect(await course.mark()).toContain("The expected answer changed after you marked");
	expect(await course.mark({ keep: ["all"] })).not.toContain("LOOK");
	expect(points()).toEqual(["3", "2", "2"]);
});

test("the ticks of two markers' copies merge with a warning, and a copy without the column removes none", async () => {
	const { course, enter, points } = await setUp();
	const copy = course.read("marks/texts.csv");
	await enter(ticked, ["A", "A"]);
	course.write("marks/texts.csv", copy);
	expect(await enter(ticked, ["", "B", "C"])).toMatch(/Student 2.*also ticked elsewhere.*A B\./);
	course.write("marks/texts.csv", course.read("marks/texts.csv").replace(ticked, "mine"));
	await course.mark();
	expect(points()).toEqual(["0.67", "1.33", "0.67"]);
	course.write("marks/texts.csv", copy);
	expect(await enter("points", ["2"])).toContain("both ticks and points");
});

test("an added deduction changes no points, returns ticked answers for review, and can be removed", async () => {
	const { course, enter, points } = await setUp();
	await enter(ticked, ["A B", "A", "C"]);
	const criterionText = [`${question}=blames the client (-1 point)`, `${question}:B=names both directions`];
	await course.mark({ criterionText });
	expect(await course.mark({ criterionText })).toContain(`Criterion D was added after you marked ${question}.`);
	expect(points()).toEqual(["1.33", "0.67", "0.67"]);
	expect(course.rows("marks/texts.csv")[0]?.["a good answer"]).toMatch(/\nD. blames the client \(−1 point\)$/);
	expect((await enter(ticked, ["A B D", "A D", "C"])).match(/LOOK Student \d/g)).toEqual(["LOOK Student 3"]);
	expect(points()).toEqual(["0.33", "0", "0.67"]);
	expect(course.pages()[0]).toMatch(
		/both directions.*Met.*<\/table><strong>What cost you points.*blames the client.*Deduction \(−1 point\)/s,
	);
	expect(course.pages()[2]).not.toContain("blames");
	expect(await course.mark({ criterionText: [`${question}:D=`] })).not.toContain("LOOK");
	expect(points()).toEqual(["1.33", "0.67", "0.67"]);
	await course.mark({ criterionText: [`${question}=gives an example (1 point)`] });
	expect(points()).toEqual(["1.33", "0.67", "0.67"]);
	expect(course.pages()[0]).not.toContain("gives an example");
	expect(await course.mark({ keep: ["all"] })).not.toContain("LOOK");
	expect(course.pages()[0]).toMatch(/gives an example.*Not met/s);
	for (const bad of ["=no points", "=too much (-3 points)", ":F=missing", `:A=${"x".repeat(1_001)}`])
		await expect(course.mark({ criterionText: [`${question}${bad}`] }), bad).rejects.toMatchObject({ code: "usage" });
});

test("a colleague's letter for another added criterion does not count", async () => {
	const [mine, theirs] = [await setUp(), await setUp()];
	await mine.course.mark({ criterionText: [`${question}=is short (1 point)`] });
	await theirs.course.mark({ criterionText: [`${question}=is long (-1 point)`] });
	theirs.course.editTexts(() => ({ [ticked]: "A D" }));
	mine.course.write("marks/texts.csv", theirs.course.read("marks/texts.csv"));
	expect(await mine.course.mark()).toContain("You ticked D");
	expect(mine.points()[0]).toBe("to mark");
});

const asMoodleShows = (html: string): string =>
	html.replaceAll(/<[^>]*>/g, "").replaceAll(/&#(\d+);/g, (_, code) => String.fromCodePoint(Number(code)));

test("random comments reach Moodle's tables as text, and replace their earlier copy in a worksheet", async () => {
	const { course, enter } = await setUp();
	await course.mark({ criterionText: [`${question}=is vague (-0.5 points)`] });
	await enter(ticked, ["A D"]);
	const pieces = ["<b>", "<=", "&amp;", ";", "=1+1", '"', "\\", "$&", "-", "@", " é"];
	let downloaded = "See me";
	for (let seed = 0; seed < 4; seed++) {
		const comment = Array.from({ length: 80 }, (_, at) => pieces[stableHash(`${seed} ${at}`) % pieces.length]).join("");
		await enter("comment", [`=${comment} “end”`]);
		await course.mark({ for: "moodle-gradebook" });
		const [html = ""] = course.columns(["One link (feedback)"]);
		expect(html, `seed ${seed}`).not.toMatch(/(^|;)"*[=+\-@]|\\/);
		expect(asMoodleShows(html), `seed ${seed}`).toContain(`Comment: “=${comment} "end"”`);
		expect(html).toContain("Met (0.67 points): “names the latency”<br>Not met");
		const row = `Participant 1,Student 1,,,10.00,-,"${downloaded.replaceAll('"', '""')}"`;
		await course.mark({ for: "moodle", fill: course.write("fill.csv", `${worksheetHeader}\n${row}`) });
		expect(course.columns(["Feedback comments"]), `seed ${seed}`).toEqual([`See me<br>${html}`]);
		downloaded = `See me<br>${seed % 2 === 0 ? asMoodleShows(html) : html}`;
	}
	await course.mark({ for: "moodle-gradebook", withoutAnswers: true });
	expect(course.read("marks.csv") + course.pages().join()).not.toMatch(/Comment:|names the/);
});
