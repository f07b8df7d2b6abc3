import { expect, test, vi } from "vitest";
import { labIds, labPlan } from "../../../test/support/runs/lab-run.ts";
import { captionsForPlan } from "../../drawing/run-captions.ts";
import { captionsByName, serviceProfiles } from "../../os/profiles.ts";
import { lessonViewsOf } from "../../teaching/lesson/views.ts";
import { lessonPartsByName, resolveView, viewsByName, viewsForPlan } from "./registry.ts";

vi.mock("uplot", () => ({ default: {} }));
vi.hoisted(() => vi.stubGlobal("matchMedia", () => new EventTarget()));

test("the profile of a service names each folder of a view", () => {
	expect(serviceProfiles.map(({ view }) => view)).toEqual(expect.arrayContaining([...lessonPartsByName.keys()]));
});

/** Teachers' lessons, assignments and courses can have any of these. Never remove one. */
const releasedNames = `
	audience broadcast cache calls cart-server carts clocks commit coupling coupling-box coupling-lead database
	db-monitor db-server deadlock drives drives-coordinator edge elections files files-blocks gossip history jobs
	keys logical-clocks membership mutual-exclusion name-service pair paxos paxos-acceptor paxos-proposer player
	processes queue queue-worker queues quorum-store raft replies ring search search-server shards shell shoppers
	snapshot store streaming ticket-client tickets time-sync timeline topology vectors web-server
`
	.trim()
	.split(/\s+/);

test("a lesson may still name every released view", () => {
	expect(lessonViewsOf(serviceProfiles)).toEqual(expect.arrayContaining(releasedNames));
});

test("every name but the topology selects more than the bare cluster", () => {
	const bare = lessonViewsOf(serviceProfiles).filter((name) => {
		const named = resolveView(name);
		return named.kind === "cluster" && named.source === undefined;
	});
	expect(bare).toEqual(["topology"]);
});

test("a view's name selects a drawing, and a service's name the tab of its view, or else the same drawing", () => {
	for (const { name, view } of serviceProfiles) {
		if (view === null) continue;
		const [drawing, tab] = [resolveView(view), viewsByName.get(view)];
		expect(["own", "cluster"], view).toContain(drawing.kind);
		// A general drawing has this name too.
		if (name !== "queue")
			expect(resolveView(name), name).toEqual(tab && name !== view ? { kind: "tab", view: tab } : drawing);
	}
});

test("a database has the view of its keys exactly if it has several shards, even without a monitor", () => {
	const sharded = labPlan("shards");
	const withoutMonitor = { ...sharded, nodes: sharded.nodes.filter(({ name }) => name !== "monitor") };
	expect(viewsForPlan(withoutMonitor)[0]?.name).toBe("keys");
	expect(viewsForPlan(labPlan("primary-replicas")).map(({ name }) => name)).not.toContain("keys");
});

/** The view of each lab's subject; undefined for a lab without a view. */
const subjects: ReadonlyMap<string, string | undefined> = new Map([
	["causal-broadcast", "broadcast"],
	["web-shop", "cache"],
	["web-shop", "calls"],
	["shopping-cart", "carts"],
	["clock-sync", "clocks"],
	["two-phase-commit", "commit"],
	["one-box-or-many", "coupling"],
	["primary-replicas", "database"],
	["deadlock", "deadlock"],
	["ten-thousand-drives", "drives"],
	["elections", "elections"],
	["three-copies", "files"],
	["gossip", "gossip"],
	["server-on-fire", "jobs"],
	["one-computer", "jobs"],
	["one-computer-500", "jobs"],
	["shards", "keys"],
	["failure-detectors", "membership"],
	["mutual-exclusion", "mutual-exclusion"],
	["split-brain", "pair"],
	["paxos", "paxos"],
	["tickets", "tickets"],
	["web-shop", "queues"],
	["leaderless", "quorum-store"],
	["leader-election", "raft"],
	["slowest-answer", "search"],
	["budget-pdf", "shell"],
	["bank-snapshot", "snapshot"],
	["movie-night", "streaming"],
	["github-2012", "pair"],
	["github-2018", "database"],
	["launchnotes-2024", "queues"],
	["posthog-2025", "calls"],
	["quorum-of-three", "pair"],
	["slack-2022", "cache"],
	["stack-overflow-2016", "calls"],
	["web-shop", "calls"],
	["which-came-first", "clocks"],
	...["fifty-servers", "front-door", "misbehaving", "ping"].map((lab) => [lab, undefined] as const),
]);

test.each(labIds)("%s opens on the view of its own subject, which also labels the nodes first", (lab) => {
	const plan = labPlan(lab);
	const subject = subjects.get(lab);
	const tab = viewsByName.get(subject ?? "");
	expect(subjects.has(lab)).toBe(true);
	if (tab !== undefined || subject === undefined) expect(viewsForPlan(plan)[0]).toBe(tab);
	const services = captionsForPlan(plan, captionsByName)[0]?.services ?? [];
	if (subject === undefined) expect(services).toContain("crowd");
	else expect(serviceProfiles.filter(({ name }) => services.includes(name)).map(({ view }) => view)).toContain(subject);
});
