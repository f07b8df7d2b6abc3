// Also runs under Wine.
/** The story of a failure in the exported cluster and in the report. */
import { HtmlValidate } from "html-validate";
import { afterAll, beforeAll, describe, expect, test, vi } from "vitest";
import { palettes } from "../../../src/drawing/palette.ts";
import { withStories } from "../../../src/main/batch/why/failure-stories.ts";
import { findStory } from "../../../src/main/cli/sessions/export-story.ts";
import { openSession, type Session } from "../../../src/main/session-store/reader.ts";
import { type ExplainedFailure, type Explanation, noFaultFindings } from "../../../src/shared/batch/explanation.ts";
import { lessonTitleFile } from "../../../src/shared/session/session.ts";
import { reasonText, type Story } from "../../../src/shared/story/story.ts";
import { descendants, parseMarkup, textOf } from "../../simulator/pictures/markup.ts";
import { exportText, withSession } from "../../support/exports/export-helpers.ts";
import { record, runCli } from "../../support/hosts/command-line.ts";
import { TempFolder } from "../../support/temp-folder.ts";

const folder = new TempFolder();
const crashes = ["web-1", "web-2", "web-3", "web-4", "web-5"].flatMap((node) => ["--at", `500ms crash ${node}`]);
let session: Session;
let story: Story;

function outageOf(fromUs: number, endUs: number | null, told?: Story): ExplainedFailure {
	const unknown = { happened: "", observed: "", amount: "", remedies: [], obstacle: null };
	return {
		...noFaultFindings,
		...unknown,
		check: null,
		outage: { fromUs, endUs, count: 1 },
		title: "visits failed",
		atUs: fromUs,
		isTimeExact: true,
		causes: [[{ line: `${fromUs}us crash web-1`, command: null, repairs: [], owner: "user" }]],
		steps: [{ kind: "symptom", atUs: fromUs, text: "the queue grew", nodes: [], index: null }],
		...(told && { story: told }),
	};
}

function explanationOf(...failures: readonly ExplainedFailure[]): Explanation {
	return { failures, omittedOutageCount: 0, undecidedCheckCount: 0, runCount: 1, obstacle: null };
}

beforeAll(async () => {
	const path = folder.file("outage.quorate");
	await record(path, ["front-door", "--until", "2s", "--set", "ratePerSecond=20", ...crashes]);
	session = openSession(path);
	const unexplained = { ...outageOf(1_000_000, null), causes: [] };
	story = (await withStories(explanationOf(unexplained), { session, branch: 0 })).failures[0]!.story!;
});
afterAll(() => {
	session.close();
	folder.remove();
});

const drawnTexts = (svg: Parameters<typeof descendants>[0]): readonly string[] => descendants(svg, "text").map(textOf);

function expectPicture(svg: Parameters<typeof descendants>[0], told: Story): void {
	const texts = drawnTexts(svg);
	expect(Math.min(told.arrows.length, told.reasons.length, told.sentences.length)).toBeGreaterThan(0);
	for (const { number, label } of told.arrows) {
		if (number !== null) expect(texts).toContain(String(number));
		expect(texts.join(" ")).toContain(label);
	}
	for (const reason of told.reasons) expect(texts.join(" ")).toContain(reasonText(reason));
	// The cluster is that of the story's time, and the description serves those who cannot see it.
	const description = textOf(descendants(svg, "desc")[0]!);
	for (const part of ["web-1 down", ...told.reasons.map(reasonText)]) expect(description).toContain(part);
}

async function reportOf(...failures: readonly ExplainedFailure[]) {
	const html = await exportText(session, "html", { explanation: explanationOf(...failures) });
	const blocks = descendants(parseMarkup(html, "text/html"), "div").filter(
		(div) => div.getAttribute("class") === "why",
	);
	return { html, blocks, sheet: descendants(parseMarkup(html, "text/html"), "article")[0]! };
}

test("the cluster has the story's picture, title and sentences, in the place of messages and legend", async () => {
	const markup = await exportText(session, "svg-topology", { drawing: { story, atUs: 0, theme: "dark" } });
	const svg = parseMarkup(markup, "image/svg+xml");
	expectPicture(svg, story);
	expect(drawnTexts(svg).join(" ")).toContain(
		[story.title, ...story.sentences.flatMap((sentence) => [sentence.number, sentence.text])].join(" "),
	);
	expect(markup).not.toContain(palettes.light.message);
	const plain = drawnTexts(parseMarkup(await exportText(session, "svg-topology"), "image/svg+xml"));
	expect([plain.includes("link"), drawnTexts(svg).includes("link")]).toEqual([true, false]);
	expect(plain).not.toContain(story.title);
});

describe("the report", () => {
	test("draws the first story on its first page, and folds the whole answer", async () => {
		const { html, blocks, sheet } = await reportOf(outageOf(1_000_000, null, story));
		const [block] = blocks;
		expectPicture(descendants(sheet, "svg")[1]!, story);
		for (const sentence of story.sentences) expect(textOf(sheet)).toContain(`${sentence.number} ${sentence.text}`);
		expect(textOf(descendants(block!, "h4")[0]!)).toContain(story.title);
		const told = [...story.sentences.map(({ text }) => text), ...story.reasons.map(reasonText)];
		const paragraphs = descendants(block!, "p").map(textOf);
		expect(paragraphs.slice(0, told.length)).toEqual(told);
		expect(paragraphs.slice(told.length)).toContainEqual(expect.stringMatching(/^Cause: /));
		expect((await new HtmlValidate({ extends: ["html-validate:standard"] }).validateString(html)).results).toEqual([]);
	});

	test("folds the measurements of a failure that needs no fault", async () => {
		const { blocks } = await reportOf({ ...outageOf(1_000_000, null, story), causes: [], failsWithoutFaults: true });
		expect(textOf(descendants(blocks[0]!, "details")[0]!)).toMatch(/^Measurements.*the queue grew/s);
	});

	test("prints the decisions between the story and the cause, without measurements", async () => {
		const outage = outageOf(1_000_000, null, story);
		const link = { kind: "reaction", atUs: 700_000, text: "lb took out <web-1>", nodes: [], index: null } as const;
		const { blocks } = await reportOf({ ...outage, steps: [link], omittedStepCount: 2 });
		const block = blocks[0]!;
		expect(descendants(block, "li").map(textOf)).toEqual(["At 0.7 s, lb took out <web-1>.", "and 2 more differences"]);
		const afterStory = textOf(block)
			.split(reasonText(story.reasons.at(-1)!))
			.at(-1);
		expect(afterStory).toMatch(/What happened with the cause, and not without it:.*Cause: /s);
		expect(descendants(block, "details")).toEqual([]);
	});

	test("of a range tells the failure in that range", async () => {
		const explanation = explanationOf(
			outageOf(600_000, 700_000, { ...story, title: "Early story" }),
			outageOf(1_000_000, null, { ...story, title: "Late story" }),
		);
		const html = await exportText(session, "html", { explanation, filter: { fromUs: 900_000 } });
		expect(html.match(/(?<=<h2>)\w+ story/g)).toEqual(["Late story"]);
	});

	test("of a range tells no story from after that range on its first page", async () => {
		const explanation = explanationOf(outageOf(0, null, { ...story, title: "Late story" }));
		const html = await exportText(session, "html", { explanation, filter: { toUs: story.atUs - 1 } });
		expect(html).toContain("<h2>Cause");
		expect(html).not.toContain("<h2>Late story");
	});

	test("draws six of many stories, each at its own time, and tells the others without numbers", async () => {
		const failures = [1, 2, 3, 4, 5, 6, 7].map((second) =>
			outageOf(second * 1_000_000, second * 1_000_000 + 1, { ...story, atUs: second === 2 ? 0 : story.atUs }),
		);
		const { blocks } = await reportOf(...failures);
		const states = blocks.map((block) =>
			descendants(block, "desc").map((desc) => /web-1 (up|down)/.exec(textOf(desc))?.[1]),
		);
		// The first picture is on the first page.
		expect(states).toEqual([[], ["up"], ["down"], ["down"], ["down"], ["down"], []]);
		expect(descendants(blocks[6]!, "p").map(textOf)).toContain(story.sentences[0]!.text);
	});
});

test("a program's words stay text in the cluster and in the report", async () => {
	const words = "</text><script>a&b</script>";
	const marked: Story = {
		...story,
		title: words,
		arrows: story.arrows.map((arrow) => ({ ...arrow, label: words })),
		reasons: story.reasons.map((reason) => ({ ...reason, headline: words, detail: "" })),
		sentences: story.sentences.map((sentence) => ({ ...sentence, text: words })),
	};
	const svg = await exportText(session, "svg-topology", { drawing: { story: marked } });
	const { html, blocks } = await reportOf(outageOf(1_000_000, null, marked));
	expect(svg + html).not.toContain("<script");
	expect(drawnTexts(parseMarkup(svg, "image/svg+xml"))).toContain(words);
	expect(descendants(blocks[0]!, "p").map(textOf)).toContain(words);
});

describe("--story", () => {
	test.each([
		[undefined, "first"],
		[4_900_000, "first"],
		[5_999_000, "second"],
		[20_000_000, "last"],
	])("with --at %s takes the %s failure", async (atUs, title) => {
		const explanation = explanationOf(
			outageOf(1_000_000, 5_000_000, { ...story, title: "first" }),
			outageOf(6_000_000, 7_000_000, { ...story, title: "second" }),
			outageOf(8_000_000, null, { ...story, title: "last" }),
		);
		expect((await findStory(session, { atUs, explain: async () => explanation })).title).toBe(title);
	});

	test.each([
		["no failure", [], /no failed check and no outage/],
		["a hidden fault", ["--at", "100ms to 200ms crash one of server-*"], /hidden fault/],
		["too little detail", ["--detail", "summary"], /without its messages/],
	])("is refused for a run with %s", async (name, flags, message) => {
		const path = folder.file(`${name}.quorate`);
		await record(path, ["ping", ...flags]);
		const result = await runCli(["export", path, "--format", "svg-topology", "--story"]);
		expect(result).toMatchObject({ code: 2, out: "", err: expect.stringMatching(message) });
	});
});

test("a lesson's session has no story in the cluster or in the report", async () => {
	await withSession(session.path, async (lesson) => {
		vi.spyOn(lesson, "labFilePaths").mockReturnValue([lessonTitleFile]);
		const explanation = await withStories(explanationOf(outageOf(1_000_000, null)), { session: lesson, branch: 0 });
		await expect(findStory(lesson, { atUs: undefined, explain: async () => explanation })).rejects.toThrow(/lesson/);
		const html = await exportText(lesson, "html", { explanation });
		for (const words of [story.title, story.reasons[0]!.headline]) expect(html).not.toContain(words);
	});
});

test("a story without sentences has its reason below the title", async () => {
	const markup = await exportText(session, "svg-topology", { drawing: { story: { ...story, sentences: [] } } });
	const texts = drawnTexts(parseMarkup(markup, "image/svg+xml"));
	expect(texts.join(" ")).toContain(`${story.title} ${reasonText(story.reasons[0]!)}`);
});

describe("svg-timeline", () => {
	const exportWith = (...flags: readonly string[]): ReturnType<typeof runCli> =>
		runCli(["export", session.path, "--format", "svg-timeline", ...flags]);

	test("draws the request of a story with its labels", async () => {
		const markup = await exportText(session, "svg-timeline", { drawing: { story } });
		const texts = drawnTexts(parseMarkup(markup, "image/svg+xml"));
		expect(texts.join(" ")).toContain(story.arrows[0]!.label);
		expect(markup).not.toBe(await exportText(session, "svg-timeline"));
	});

	test("refuses a story together with a range", async () => {
		const refusal = { code: 2, err: expect.stringContaining("the messages of one request") };
		expect(await exportWith("--story", "--from", "1s")).toMatchObject(refusal);
	});

	test.each([
		["--kind", "messageSent"],
		["--search", "node=web-1"],
		["--order", "causal"],
	])("draws every event with %s", async (...flags) => {
		expect(await exportWith(...flags)).toEqual(await exportWith(...flags, "--every-event"));
	});

	test("draws states unless every event is asked for", async () => {
		expect(await exportWith()).not.toEqual(await exportWith("--every-event"));
	});
});

test("--story is refused for another format", async () => {
	expect(await runCli(["export", folder.file("outage.quorate"), "--format", "html", "--story"])).toMatchObject({
		code: 2,
		err: expect.stringContaining("only for the formats svg-topology and svg-timeline"),
	});
});
