/** Compares the picture of calls with the run's messages, which know nothing of the facts that it reads. */
import { expect, test } from "vitest";
import { captionsForPlan, readCaptions } from "../../../src/drawing/run-captions.ts";
import { requestMessage } from "../../../src/os/common/http/contract.ts";
import { captionsByName } from "../../../src/os/profiles.ts";
import { captions } from "../../../src/os/web-server/captions.ts";
import { readServers } from "../../../src/os/web-server/view/model.ts";
import type { Plan } from "../../../src/shared/plan/plan.ts";
import { type Props, start } from "../../browser/window/view-run.ts";
import { EventList, type ListedEvent } from "../../support/kernel/event-list.ts";
import { labPlan } from "../../support/runs/lab-run.ts";
import { type Config, databasePlan, nodeWith } from "../../support/services/database-run.ts";

const second = 1_000_000;
const timeoutUs = 300_000;
const server = (config: Config) => nodeWith("web-server", { meanWork: "1ms", shape: "constant", ...config });

function layersPlan(frontCount: number, ratePerSecond: number, config: Config): Plan {
	const caller = (calls: string) => server({ calls, callTimeout: "300ms", ...config });
	const otherNodes = {
		visitors: nodeWith("crowd", { target: "balancer", ratePerSecond }),
		balancer: nodeWith("balancer", { servers: "front-*", maxUtilisation: "off", retries: 0, healthPeriod: "2s" }),
		...Object.fromEntries(Array.from({ length: frontCount }, (_, index) => [`front-${index + 1}`, caller("middle")])),
		middle: caller("back"),
		back: server({ meanWork: "10ms", publish: "on" }),
	};
	return databasePlan({ shards: {}, monitor: null, otherNodes, seconds: 20 });
}

/** What the messages since a server's last crash say about it. */
function countMessages({ events }: EventList, name: string, nowUs: number) {
	const own = events.filter(({ node }) => node === name);
	const since = own.slice(own.findLastIndex(({ kind }) => kind === "nodeCrashed") + 1);
	const select = (wanted: string, isReply: boolean): readonly ListedEvent[] =>
		since.filter(
			({ kind, fields }) => kind === wanted && fields.name === requestMessage && (fields.inReplyTo !== 0) === isReply,
		);
	const repliedTo = new Set(select("messageDelivered", true).map(({ fields }) => fields.inReplyTo));
	const sent = select("messageSent", false);
	return {
		requests: select("messageDelivered", false).length - select("messageSent", true).length,
		attempts: sent.length,
		busy: sent.filter(({ atUs, fields }) => !repliedTo.has(fields.sequence) && atUs + timeoutUs > nowUs).length,
	};
}

const captionsOf = (props: Props): { readonly [name: string]: string } =>
	Object.fromEntries(
		[...readCaptions(props, captionsByName).byNode].map(([node, { text }]) => [props.plan.nodes[node]?.name, text]),
	);

test("each server's numbers, bar and details agree with the messages through faults and restarts", () => {
	const plan = layersPlan(2, 40, { concurrency: 4, pool: 3, retries: 1 });
	const events = new EventList(plan);
	const run = start(plan, [events]);
	const seen = new Set<string>();
	const faults = [
		"slow back 50x",
		"crash front-1",
		"restart front-1",
		"crash middle",
		"restart middle",
		"slow back 1x",
	];
	for (const fault of faults)
		for (let step = 0; step < 5; step++) {
			const props = run(130_007, ...(step === 0 ? [fault] : []));
			const rows = readServers(props);
			const { gauges, detailsOf } = captions.read(props);
			for (const { node, name, status, workers, working, waiting, dependencies } of rows.slice(0, -1)) {
				const truth = countMessages(events, name, props.atUs);
				const [{ attempts = 0, busy = 0 } = {}] = dependencies;
				expect({ workers, requests: working + waiting, attempts, busy }, `${name}, ${fault}`).toEqual({
					workers: status === "up" ? 4 : 0,
					...truth,
				});
				expect(gauges?.find(({ place }) => place === `attempts:${node}`)?.value).toBe(truth.attempts);
				if (status === "up")
					expect(detailsOf?.(node)[1]?.text).toMatch(new RegExp(`^${truth.busy} of 3 .* ${truth.attempts} attempt`));
				if (waiting > 0) seen.add("waiting");
				if (workers === 0) seen.add("down");
			}
			const atBack = countMessages(events, "back", props.atUs).requests;
			expect(rows.at(-1)?.waiting).toBe(Math.max(0, atBack - 1));
		}
	expect(seen).toEqual(new Set(["waiting", "down"]));
});

test("each layer's calls are the requests that it received, and its attempts those of the next", () => {
	const plan = layersPlan(1, 10, { retries: 3 });
	const events = new EventList(plan);
	const run = start(plan, [events]);
	run(second, "fail requests back 100%");
	const [front, middle] = readServers(run(second, "crash visitors"));
	const received = (node: string): number =>
		events.of("messageDelivered", node).filter(({ fields }) => fields.name === requestMessage && !fields.inReplyTo)
			.length;
	const visits = received("front-1");
	expect([visits > 0, received("middle"), received("back")]).toEqual([true, 4 * visits, 16 * visits]);
	expect(front?.dependencies).toMatchObject([{ calls: visits, attempts: 4 * visits, failed: 4 * visits }]);
	expect(middle?.dependencies).toMatchObject([{ calls: 4 * visits, attempts: 16 * visits, refused: 0 }]);
});

test("nothing is sent while a breaker is shown as open, and only one trial while it is half-open", () => {
	const plan = layersPlan(1, 100, { breaker: "on", breakerOpen: "500ms" });
	const events = new EventList(plan);
	const run = start(plan, [events]);
	const periods: { state: string; attemptsFrom: number; attemptsTo: number }[] = [];
	run(1, "cut front-1 middle for 1500ms");
	for (let step = 0; step < 60; step++) {
		const props = run(50_007);
		const caption = /^breaker ([\w-]+)/.exec(captionsOf(props)["front-1"] ?? "")?.[1] ?? "closed";
		const state = readServers(props)[0]?.dependencies[0]?.breaker ?? "closed";
		expect(caption).toBe(state);
		const { attempts } = countMessages(events, "front-1", props.atUs);
		const last = periods.at(-1);
		if (last?.state === state) last.attemptsTo = attempts;
		else periods.push({ state, attemptsFrom: attempts, attemptsTo: attempts });
	}
	const [, opened, trial, reopened] = periods;
	expect(periods.map(({ state }) => state).join()).toMatch(/^closed,open,half-open,open,(half-open,)?closed$/);
	const before = opened?.attemptsFrom as number;
	expect([opened?.attemptsTo, trial?.attemptsTo, reopened?.attemptsTo]).toEqual([before, before + 1, before + 1]);
	expect(periods.at(-1)?.attemptsTo).toBeGreaterThan(before + 20);
});

test("captions name the worst problem, and leave a server's word to a balancer that does not use it", () => {
	const shop = (parameters: { readonly [name: string]: string }, durationUs: number): Props => {
		const run = start(labPlan("web-shop", { parameters }));
		run(second);
		return run(durationUs, "crash reviews");
	};
	expect(captionsOf(shop({ breaker: "off", pool: "1" }, second / 2))["shop-1"]).toBe("pool full: reviews");
	const opened = shop({}, 2 * second);
	expect(captionsOf(opened)["shop-1"]).toBe("breaker open: reviews");
	expect(readCaptions(opened, captionsByName).conclusion?.text).toBe("2 servers have an open breaker for reviews");
	expect(captionsOf(shop({ breaker: "off", pool: "0" }, 2 * second))["shop-1"]).toMatch(/^full, \d+ waiting$/);
	expect(captionsOf(shop({ healthCheck: "deep" }, 3 * second))["shop-1"]).toBe("believed down");
});

test("the calls come first if a server calls services, last if the lab is about a failover, and else not at all", () => {
	const calls = captionsByName.get("calls");
	const withDatabase = databasePlan({ otherNodes: { app: server({ database: "primary" }) }, seconds: 1 });
	expect(captionsForPlan(labPlan("web-shop"), captionsByName)[0]).toBe(calls);
	expect(captionsForPlan(withDatabase, captionsByName).at(-1)).toBe(calls);
	expect(captionsForPlan(labPlan("ping"), captionsByName)).not.toContain(calls);
});
