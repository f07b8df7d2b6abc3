import { expect, test } from "vitest";
import { type Config, runCluster } from "../../../test/support/cluster-run.ts";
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
		summary: "",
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
	["on-error", ["miss", "stale slow", "stale slow", "504 slow"]],
	["while-refreshing", ["miss", "stale", "stale", "504 slow"]],
])("serveStale %s while the origin is down", (serveStale, expected) => {
	expect(answers({ serveStale, staleFor: "7s" }, [[2_000_000, "crash origin"]])).toEqual(expected);
});

test("with a working origin, on-error returns no stale data, and while-refreshing renews its entry", () => {
	expect(answers({ serveStale: "on-error" }, [])).toEqual(["miss", "miss", "miss", "miss"]);
	expect(answers({ serveStale: "while-refreshing", staleFor: "3s" }, [])).toEqual(["miss", "stale", "stale", "stale"]);
});

test("serveStale is refused if nothing ever expires", () => {
	expect(() => edgeDefinition.configure({ serveStale: "on-error" })).toThrow(
		"serveStale must be off unless there is a cache with freshFor",
	);
});
