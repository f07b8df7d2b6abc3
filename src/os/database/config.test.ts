import { expect, test } from "vitest";
import type { Config } from "../../../test/support/services/database-run.ts";
import type { LabContext } from "../../shared/lab/lab-context.ts";
import { readMonitorConfig, readServerConfig } from "./config.ts";

/** A lab with the servers db-1, db-2 and so on, as db-1 sees it. */
function labOf(servers: readonly Config[], remarks: string[] = []): LabContext {
	const nodes = servers.map((config, index) => ({
		name: `db-${index + 1}`,
		role: "database",
		services: [{ service: "db-server", config }],
	}));
	return { self: "db-1", nodes, untilUs: 1, remark: (_key, text) => remarks.push(text) };
}

test.each<[readonly Config[], readonly string[]]>([
	[[{ acknowledge: "in-sync" }, { acknowledge: "in-sync" }], []],
	[[{ acknowledge: "in-sync" }, { shard: "B" }], []],
	[
		[{ acknowledge: "in-sync" }, {}],
		["acknowledge is primary on db-2, so writes can be lost once that is the primary"],
	],
	[[{ replicasMin: 1 }, {}], []],
	[
		[{ replicasMin: 1 }, { shard: "B" }],
		["there are fewer replicas than replicasMin, so the primary refuses every write"],
	],
])("the first of the servers %j gets the warnings %j", (servers, expected) => {
	const remarks: string[] = [];
	readServerConfig(servers[0] as Config, labOf(servers, remarks));
	expect(remarks).toEqual(expected);
});

test("spare shards must exist, and leave one in use", () => {
	const lab = labOf([{ shard: "A" }, { shard: "B" }]);
	expect(readMonitorConfig({ spare: "B" }, lab).spare).toEqual(["B"]);
	expect(() => readMonitorConfig({ spare: "b" }, lab)).toThrow("a shard of the database");
	expect(() => readMonitorConfig({ spare: ["A", "B"] }, lab)).toThrow("at least one shard in use");
});
