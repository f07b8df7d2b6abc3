/** What Try this offers to a user who does not follow it. */
import { expect, test } from "vitest";
import { labPlan, labText } from "../../support/runs/lab-run.ts";
import { cardPlan } from "./first-experiments.ts";
import { HintFollower } from "./hint-follower.ts";

/** After each line: the number of the experiment, or else why there is none. */
function offersAfter(lab: string, lines: readonly string[]): readonly (number | string)[] {
	const user = new HintFollower(cardPlan(lab, lab.endsWith("500") ? { parameters: { machinesEach: "2" } } : {}), 42);
	const offers = lines.map((line) => {
		user.waitUntil(user.atUs + 3_000_000);
		user.give(line);
		const { offer } = user;
		if (offer.kind === "experiment") return offer.index + 1;
		return offer.kind === "withheld" ? offer.fault.text : "done";
	});
	user.close();
	return offers;
}

test("no majority is promised while the first rack's name server is down", () => {
	const start = 'ask laptop "primes 2000 &"';
	expect(offersAfter("one-computer-500", [start, "crash @rack-c", "restart names-c"])).toEqual([
		1,
		"names-c is down",
		2,
	]);
	expect(offersAfter("one-computer-500", [start, "crash @rack-a"])).toEqual([1, "names-a is down"]);
	expect(offersAfter("one-computer-500", [start, "crash @rack-e"])).toEqual([1, 2]);
});

test("another fault does not advance an experiment, and withholds it until the repair", () => {
	const lines = ["crash ohio-door", "restart ohio-door", "crash chicago-door"];
	expect(offersAfter("movie-night", lines)).toEqual(["ohio-door is down", 1, 2]);
});

test("an experiment waits for all its steps, in any order", () => {
	expect(offersAfter("failure-detectors", ["pause node-5", "crash node-3"])).toEqual([1, 2]);
	expect(offersAfter("fifty-servers", ["crash web-1", "restart web-1", "crash web-2 web-3", "crash web-4"])).toEqual([
		1, 1, 1, 2,
	]);
});

test("the crash of a follower is not that of the leader", () => {
	const user = new HintFollower(cardPlan("leader-election"), 42);
	user.waitUntil(3_000_000);
	const follower = user.plan.nodes.find(({ name }, node) => name.startsWith("server") && !user.leaders.includes(node));
	user.give(`crash ${follower?.name}`);
	expect(user.offer.kind).toBe("withheld");
	user.close();
});

test("repairing a fault that the next experiment needs goes back to the one that causes it", () => {
	const lines = ["crash server-1", "crash server-2", "restart server-1 server-2", "crash server-1 server-3"];
	expect(offersAfter("slowest-answer", lines)).toEqual([2, 3, 3, "done"]);
	expect(offersAfter("three-copies", ["crash @texas", "restart @texas", "crash @texas"])).toEqual([2, 1, 2]);
	expect(offersAfter("one-box-or-many", ["crash worker-2", "restart worker-2"])).toEqual([2, 2]);
});

test("a slider counts when it has reached its end", () => {
	const lines = [200, 300, 100].map((rate) => `ask crowd "rate ${rate}"`);
	expect(offersAfter("front-door", lines)).toEqual([1, 2, 1]);
});

test("a single experiment stays after its steps, but not after more", () => {
	const lines = ["crash store-2", "crash store-4", "crash store-1"];
	expect(offersAfter("leaderless", lines)).toEqual([1, 1, "store-1 is down"]);
});

const withStep = (step: string): string => labText("tickets").replace("steps: [crash server]", `steps: [${step}]`);
const fromCard = { freePlay: true, parameters: { storage: "memory" } };

test("a step that is no command is an error, and one whose node is missing drops its experiment", () => {
	expect(() => labPlan("tickets", fromCard, withStep("smash server"))).toThrow(/smash server: /);
	expect(labPlan("tickets", fromCard, withStep("crash server-9")).experiments).toBeUndefined();
});
