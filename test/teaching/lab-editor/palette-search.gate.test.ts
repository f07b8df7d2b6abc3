import { expect, test } from "vitest";
import { paletteEntries } from "../../../src/lab-editor/palette/palette-entries.ts";
import { registry } from "../../../src/os/registry.ts";
import { searchItems } from "../../../src/shared/text/keyword-search.ts";
import { catalogue } from "./editing.ts";

const entries = paletteEntries(catalogue);
const titlesFor = (query: string): readonly string[] => searchItems(entries, query).map(({ item }) => item.title);

test.each([...registry.values()])("the service $name has a title, a sentence and a category", (service) => {
	expect(service.title).toMatch(/^[A-Z].{2,31}$/);
	expect(service.summary).toMatch(/^[A-Z].* .*\.$/);
	expect(service.category).toBeDefined();
});

test("no two services or palette items have the same title", () => {
	for (const items of [catalogue, entries]) expect(new Set(items.map(({ title }) => title)).size).toBe(items.length);
});

test("the palette hides the judges of exercises and the services that run or test Quorate", () => {
	const offered = entries.flatMap(({ item }) => ("service" in item ? [item.service] : []));
	const hidden = [...registry.keys()].filter((name) => !offered.includes(name) && !name.startsWith("exercise-"));
	expect(hidden.sort()).toEqual(["chatter", "misbehaving", "process", "program", "register-client"]);
	expect(offered.filter((name) => name.startsWith("exercise-"))).toEqual([]);
});

test.each([
	["raft", "Raft cluster"],
	["RAF", "Raft cluster"],
	["consensus", "Raft cluster"],
	["split-brain", "Failover pair with witness"],
	["splitbrain", "Failover pair with witness"],
	["fail over", "Failover pair with witness"],
	["primary backup", "Failover pair with witness"],
	["witness", "Witness"],
	["load balancers", "Load balancer"],
	["HDFS", "Replicated file system"],
	["dynamo", "Quorum store"],
	["content delivery", "CDN"],
	["epidemic", "Gossip group"],
	["2pc", "Atomic commit"],
	["two-phase commit", "Atomic commit"],
	["bully", "Leader election"],
	["vector clock", "Logical clocks"],
	["clock synchronization", "Clock synchronisation"],
	["Chandy–Lamport", "Global snapshot"],
	["SWIM", "Failure detector"],
	["data center", "Region"],
	["store-load", "Raft client"],
])("a search for %s finds %s first", (query, title) => {
	expect(titlesFor(query)[0]).toBe(title);
});

test.each(["zebra", "raft zebra", "(.*", "共识"])("a search for %s finds nothing", (query) => {
	expect(titlesFor(query)).toEqual([]);
});
