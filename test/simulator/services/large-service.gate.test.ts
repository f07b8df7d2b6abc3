// Also runs under Wine.
/**
 * Backoff, call ids, changing content, key placement and the register client, in the labs of their lessons. What the
 * services publish and the drawings show is compared with the messages of the run.
 */
import { readFileSync } from "node:fs";
import { describe, expect, test } from "vitest";
import { registry } from "../../../src/os/registry.ts";
import { readHistory } from "../../../src/renderer/views/history/drawing-model.ts";
import { readCachedVersions, readShards } from "../../../src/renderer/views/web/drawing-model.ts";
import { compileLab, type LabOverrides } from "../../../src/shared/lab/compile.ts";
import { LatestFacts } from "../../../src/shared/projection/latest-facts.ts";
import type { CaptionProps } from "../../../src/shared/view/view.ts";
import { EventList } from "../../support/kernel/event-list.ts";
import { runPlan } from "../../support/runs/lab-run.ts";

const second = 1_000_000;

function run(file: string, untilUs: number, overrides: LabOverrides = {}) {
	const text = readFileSync(new URL(`../../../resources/lessons/${file}.yaml`, import.meta.url), "utf8");
	const { plan } = compileLab({
		text,
		fileName: file,
		services: registry.values(),
		overrides: { untilUs, ...overrides },
	});
	const list = new EventList(plan);
	const latest = new LatestFacts();
	const { failed } = runPlan(plan, 1, { observers: [list, latest] });
	const props: CaptionProps = {
		plan,
		atUs: untilUs,
		facts: latest.entries(new Set(plan.names.keys()), 4_000),
		statusOf: () => "up",
		nameOf: ({ name }) => plan.names[name] ?? "",
	};
	const facts = <Value>(name: string) =>
		list
			.of("factStated")
			.filter(({ fields }) => fields.name === name)
			.map(({ atUs, body }) => ({ atUs, ...(body as Value) }));
	return { list, failed, props, facts, answers: list.of("answered").map(({ body }) => body) };
}

test("backoff waits for a random time below a limit that doubles", () => {
	const { list } = run("remote-calls/busy-server", 40 * second, {
		parameters: { backoff: "1s" },
		story: ["0s pause server"],
	});
	const sent = Map.groupBy(list.of("messageSent", "clients"), ({ body }) => (body as { visitor: number }).visitor);
	const timeoutAndPauseUs = 1_010_000;
	for (const retry of [1, 2, 3]) {
		const waitsUs = [...sent.values()]
			.slice(0, 200)
			.map((tries) => tries[retry]!.atUs - tries[retry - 1]!.atUs - timeoutAndPauseUs);
		const limitUs = second * 2 ** (retry - 1);
		expect(Math.min(...waitsUs) / limitUs).toBeCloseTo(0, 1);
		expect(Math.max(...waitsUs) / limitUs).toBeCloseTo(1, 1);
		expect(Math.max(...waitsUs)).toBeLessThan(limitUs);
	}
});

test.each([
	["off", 6],
	["on", 1],
])("with call ids %s, six tries that overlap the first are executed %i times", (callIds, executed) => {
	const { list, facts } = run("remote-calls/one-call", 5 * second, { parameters: { callIds, timeout: "20ms" } });
	expect(facts("web.queue").at(-1)).toMatchObject({ executed, waiting: 0 });
	expect(list.of("messageSent", "server")).toHaveLength(6);
});

describe("an origin whose content changes", () => {
	type Served = { version: number; isOutdated: boolean };

	test("an answer is outdated exactly if the origin has published a later version, also after its restart", () => {
		const { facts } = run("caches/news-page", 45 * second, { story: ["11s crash origin for 1s"] });
		const published = facts<{ version: number }>("origin.version");
		const served = facts<Served>("edge.served");
		const currentAt = (us: number) => published.findLast(({ atUs }) => atUs <= us)!.version;
		expect(published.map(({ version }) => version)).toEqual([1, 2, 2, 3, 4, 5]);
		expect(served.map(({ isOutdated }) => isOutdated)).toEqual(
			served.map(({ atUs, version }) => version < currentAt(atUs)),
		);
		expect(served.filter(({ isOutdated }) => isOutdated).length).toBeGreaterThan(10);
	});

	test.each([
		[1, "empty"],
		[9, "version 1"],
		[12, "version 1: stale"],
		[16, "version 2"],
	])("at %i s, the drawing says of the cache: %s", (seconds, text) => {
		const { props } = run("caches/news-page", seconds * second);
		const cache = props.plan.nodes.findIndex(({ name }) => name === "cache");
		expect(readCachedVersions(props).captions.byNode.get(cache)?.text).toBe(text);
	});
});

test.each([
	["modulo-hash", 9],
	["consistent-hash", 3],
])("with %s, the drawing has each key where its last request went, and %i keys have moved", (algorithm, moves) => {
	const { list, props } = run("../../test/fixtures/four-shards", 7 * second, {
		parameters: { algorithm },
		story: ["3s crash shop-4"],
	});
	const shards = readShards(props);
	for (const { name, keys } of shards) {
		const requests = list
			.of("messageSent", "router")
			.filter(({ atUs, fields }) => atUs > 5 * second && fields.to === name);
		const paths = requests.flatMap(({ body }) => (body as { path: string } | null)?.path ?? []);
		expect(new Set(keys.map(({ key }) => key)), name).toEqual(new Set(paths));
	}
	expect(shards.flatMap(({ keys }) => keys).filter(({ from }) => from !== null)).toHaveLength(moves);
});

describe("the register client", () => {
	const story = [
		'4s ask ann "write old"',
		"8s partition {ann server-1 server-2} {bob server-3}",
		'8s ask ann "write new"',
		'10s ask bob "read"',
		"17s heal all",
		'25s ask bob "read"',
	];

	test.each([
		["three-replicas", { repair: "1s" }, "read old", ["linearizable"]],
		["three-replicas", { quorum: "2" }, "the read failed", []],
		["three-raft-servers", {}, "the read failed", []],
	])("in %s with %o, the minority's answer is: %s", (lab, parameters, answer, failed) => {
		const outcome = run(`consistency/${lab}`, 32 * second, { parameters, story });
		expect(outcome.answers).toEqual(["wrote old", "wrote new", answer, "read new"]);
		expect(outcome.failed).toEqual(failed);
	});

	test("the bars of the history are the requests and answers on the client's link", () => {
		const { list, props } = run("consistency/three-replicas", 3 * second, {
			story: ['1s ask ann "write 7"', '2500ms ask bob "read"'],
		});
		expect(readHistory(props).calls).toMatchObject([
			{ client: "ann", label: "write 7", calledUs: second, answeredUs: list.of("messageDelivered", "ann")[0]?.atUs },
			{ client: "bob", label: "read: no result", answeredUs: null },
		]);
	});
});

test.each([
	"remote-calls/busy-server",
	"consistency/three-replicas",
	"caches/news-page",
	"caches/one-price",
	"sharding/hot-key",
])("no check fails in the free play of %s", (file) =>
	expect(run(file, 30 * second, { freePlay: true }).failed).toEqual([]),
);

test("in free play, a rush starts a retry storm that a short queue or no retries would end", () => {
	const lateErrors = (parameters: LabOverrides["parameters"]): number =>
		run("remote-calls/busy-server", 40 * second, { freePlay: true, parameters, story: ['2s ask clients "rush 30"'] })
			.list.of("spanFinished")
			.filter(({ atUs, fields }) => atUs > 30 * second && fields.status === "error").length;
	expect([lateErrors({}) > 50, lateErrors({ retries: "0" }), lateErrors({ queue: "5" })]).toEqual([true, 0, 0]);
});
