import { expect, test } from "vitest";
import type { LinkView } from "../../shared/events/snapshot.ts";
import type { Plan } from "../../shared/plan/plan.ts";
import { commonLinkLabel, linkTexts } from "./link-labels.ts";

const createLinks = (count: number, floorUs = 1_000, lossRatio = 0): Plan["links"] =>
	Array.from({ length: count }, () => ({ forward: { floorUs, lossRatio } })) as unknown as Plan["links"];
const viewWithChanges = (forward: object = {}, backward: object = {}): LinkView =>
	({ changes: Object.keys({ ...forward, ...backward }), overrides: { forward, backward } }) as unknown as LinkView;

test("a link label shows latency and loss", () => {
	expect(linkTexts({ links: createLinks(1, 20_000) })).toEqual(["20 ms"]);
	expect(linkTexts({ links: createLinks(1, 20_000, 0.05) })).toEqual(["20 ms · loss 5%"]);
});

test("labels show the values that commands have set", () => {
	expect(
		linkTexts({ links: createLinks(1) }, [viewWithChanges({ floorUs: 30_000 }, { floorUs: 40_000, lossRatio: 0.5 })]),
	).toEqual(["30 ms · loss 50%"]);
});

test("the most common latency is omitted from the labels", () => {
	const links = [...createLinks(20), ...createLinks(1, 50_000)];
	expect(commonLinkLabel({ links })).toBe("1 ms");
	expect(linkTexts({ links }).filter((text) => text !== "")).toEqual(["50 ms"]);
	const views = links.map((_, i) => (i === 3 ? viewWithChanges({ floorUs: 2_000 }) : viewWithChanges()));
	expect(linkTexts({ links }, views)[3]).toBe("2 ms");
});

test("with many links, only changed ones are labelled", () => {
	const links = createLinks(200, 1_000);
	const views = links.map((_, i) => (i === 7 ? viewWithChanges({ lossRatio: 0.1 }) : viewWithChanges()));
	expect(linkTexts({ links }, views).flatMap((text, i) => (text === "" ? [] : [`${i} ${text}`]))).toEqual([
		"7 1 ms · loss 10%",
	]);
});
