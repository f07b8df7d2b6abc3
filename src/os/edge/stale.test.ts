import { expect, test } from "vitest";
import { EventList } from "../../../test/support/kernel/event-list.ts";
import { type Config, runCluster } from "../../../test/support/runs/cluster-run.ts";
import { labPlan, runPlan } from "../../../test/support/runs/lab-run.ts";
import type { ServiceDefinition, Task } from "../../core/node-api.ts";
import { type HttpResponse, requestMessage } from "../common/http/contract.ts";
import { type FilmContent, segmentPath } from "./contract.ts";
import { edgeDefinition } from "./edge-server.ts";
import { originDefinition } from "./origin.ts";

/**
 * Requests one segment at 1 s, 4 s, 7 s and 10 s; it is fresh for 1 s. Returns each answer's source or status, and
 * whether it was slow.
 */
function answers(edge: Config, story: readonly (readonly [number, string])[]): readonly string[] {
	const seen: string[] = [];
	const viewer: ServiceDefinition = {
		name: "viewer",
		version: 1,
		names: ["viewer.wait"],
		configure: () => null,
		start: (ctx) => ({
			*boot(): Task {
				for (const atUs of [1_000_000, 4_000_000, 7_000_000, 10_000_000]) {
					yield* ctx.sleep(atUs - ctx.monoUs(), "viewer.wait");
					const result = yield* ctx.call<HttpResponse>(
						"edge",
						requestMessage,
						{ visitor: 1, path: segmentPath("movie", 0, 0) },
						{ timeoutUs: 2_000_000 },
					);
					const outcome = result.ok
						? ((result.body.content as FilmContent | undefined)?.hops[0]?.did ?? result.body.status)
						: "timeout";
					seen.push(`${outcome}${ctx.monoUs() - atUs > 1_000_000 ? " slow" : ""}`);
				}
			},
		}),
	};
	const nodes = {
		viewer: { services: ["viewer"] },
		edge: { services: [{ service: "edge", config: { freshFor: "1s", ...edge } }] },
		origin: { services: ["origin"] },
	};
	runCluster([viewer, edgeDefinition, originDefinition], { nodes, story, untilUs: 12_000_000 }, 1);
	return seen;
}

test.each([
	["off", ["miss", "504 slow", "504 slow", "504 slow"]],
	["on-error", ["miss", "stale slow", "stale", "504 slow"]],
	["while-refreshing", ["miss", "stale", "stale", "504 slow"]],
])("serveStale %s while the origin is down", (serveStale, expected) => {
	expect(answers({ serveStale, staleFor: "7s" }, [[2_000_000, "crash origin"]])).toEqual(expected);
});

test("with a working origin, on-error returns no stale data, and while-refreshing renews its entry", () => {
	expect(answers({ serveStale: "on-error" }, [])).toEqual(["miss", "miss", "miss", "miss"]);
	expect(answers({ serveStale: "while-refreshing", staleFor: "3s" }, [])).toEqual(["miss", "stale", "stale", "stale"]);
});

test("on-error returns fresh data again once the origin has answered", () => {
	const story = [
		[2_000_000, "crash origin"],
		[6_000_000, "restart origin"],
	] as const;
	expect(answers({ serveStale: "on-error" }, story)).toEqual(["miss", "stale slow", "stale", "miss"]);
});

test("with on-error and default timeouts, a cached film plays without a stall while the origin is down", () => {
	const text = `
id: old-film
title: Old film
shows: The film is played once, and again without the origin.
duration: 24s
regions: [{ name: ohio, latency: 1ms }]
nodes:
  - { name: laptop, region: ohio, services: [{ service: player }] }
  - { name: names, region: ohio, services: [{ service: name-service, config: { healthChecks: "off" } }] }
  - name: door
    role: door
    region: ohio
    services: [{ service: balancer, config: { servers: edge-*, algorithm: consistent-hash, hashBy: path } }]
  - { name: "edge-{n}", count: 2, region: ohio, services: [{ service: edge, config: { freshFor: 1s, serveStale: on-error } }] }
  - { name: origin, region: ohio, services: [{ service: origin, config: { filmSeconds: 8 } }] }
scenario:
  - 1s ask laptop "play movie"
  - 10s crash origin
  - 10s ask laptop "play movie"
`;
	const plan = labPlan("old-film", {}, text);
	const list = new EventList(plan);
	runPlan(plan, 1, { observers: [list] });
	const measured = (name: string) =>
		list.of("measured").flatMap(({ fields }) => (fields.name === name ? [fields.value] : []));
	expect(measured("player.playedSeconds")).toEqual([8, 8]);
	expect(measured("player.startMs")[1]).toBeLessThan(3_000);
	expect(new Set(measured("player.stalledMs"))).toEqual(new Set([0]));
});

test("serveStale is refused if nothing ever expires", () => {
	expect(() => edgeDefinition.configure({ serveStale: "on-error" })).toThrow(
		"serveStale must be off unless there is a cache with freshFor",
	);
});
