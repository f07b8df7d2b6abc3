/** Each lab's Try this as data, for tests and screenshots. It starts from the values of the lab's card. */
import { serviceProfiles } from "../../../src/os/registry.ts";
import type { CardValues } from "../../../src/shared/lab/card-section.ts";
import { describeLab, type LabOverrides } from "../../../src/shared/lab/compile.ts";
import type { Plan } from "../../../src/shared/plan/plan.ts";
import { labPlan, labText } from "../../support/runs/lab-run.ts";

export interface FirstExperiment {
	/** As in a scenario, for the default seed. Commands with the same time are given while the run is paused. */
	readonly commands: readonly string[];
	/** A time before the fault, and the time at which its effect is best seen. A repair can come later. */
	readonly seconds: readonly [before: number, after: number];
	/**
	 * Checks for what the suggestion promises. Those that begin with `not` must fail. Their periods are times instead of
	 * events, so that they also apply to the run without the commands.
	 */
	readonly effects: readonly string[];
	/** When the checks are evaluated, if that is later than the best picture. */
	readonly doneSeconds?: number;
	/** The lab's own work sometimes has the same effects. */
	readonly canHappenAnyway?: true;
	/** With another seed, the commands aim at the node that passes this check in place of the named one. */
	readonly victim?: { readonly name: string; readonly check: string };
}

export const cardValuesOf = (lab: string): CardValues =>
	describeLab(labText(lab), "lab.yaml", serviceProfiles).cardValues ?? {};

/** Free play, as a click on the lab's card starts it. */
export function cardPlan(lab: string, overrides: LabOverrides = {}): Plan {
	return labPlan(lab, { freePlay: true, parameters: cardValuesOf(lab), ...overrides });
}

export const firstExperiments: { readonly [lab: string]: FirstExperiment } = {
	"bank-snapshot": {
		commands: ["3s cut branch-1 branch-2", '4s ask branch-1 "snapshot"'],
		seconds: [2.9, 5.5],
		effects: ["dropped snapshot.marker >= 1", "throughput of snapshot == 0 after 4s"],
	},
	"budget-pdf": {
		commands: ["6s crash leader of *-1"],
		seconds: [5.9, 13],
		effects: ["throughput of shell.open > 0 after 6500ms", "facts raft.server with role=leader >= 1 after 6s"],
	},
	"causal-broadcast": {
		commands: ["3s cut node-1 node-2", '4s ask node-1 "Where do we meet?"', "8s heal node-1 node-2"],
		seconds: [2.9, 7],
		effects: [
			"lowest broadcast.heldBack of node-2 >= 1 between 4100ms and 8s",
			"lowest broadcast.heldBack of node-2 == 0 after 8s",
		],
		doneSeconds: 20,
	},
	"clock-sync": {
		commands: ["2500ms cut server fast", "2800ms clock fast +2s", "4s heal server fast"],
		seconds: [2.4, 3.6],
		effects: [
			"facts time.set of fast == 0 between 2600ms and 4s",
			"not holds time.skewLimited",
			"facts time.set of fast >= 1 after 4s",
		],
		doneSeconds: 5.5,
	},
	deadlock: {
		commands: ['500ms ask node-1 "lock"', '500ms ask node-2 "lock"', '500ms ask node-3 "lock"'],
		seconds: [0.4, 1.6],
		effects: ["facts deadlock.found >= 1"],
		canHappenAnyway: true,
	},
	elections: {
		commands: ["2s crash node-5", "5s restart node-5"],
		seconds: [1.9, 4],
		effects: ["facts election.won of node-4 >= 1 after 2s", "facts election.won of node-5 >= 1 after 5s"],
		doneSeconds: 8,
	},
	"failure-detectors": {
		commands: ["2s crash node-3", "2500ms pause node-5"],
		seconds: [1.9, 8],
		effects: [
			"facts membership.state with key=node-3 with state=dead >= 1",
			"facts membership.state with key=node-5 with state=dead >= 1",
		],
	},
	"fifty-servers": {
		commands: ["3s crash web-1", "3300ms crash web-12", "3600ms crash web-23"],
		seconds: [2.9, 6.5],
		effects: ["errors of visit == 0", "dropped http.request >= 1"],
	},
	"front-door": {
		commands: ['3s ask crowd "rate 300"'],
		seconds: [2.9, 7],
		effects: ["highest balancer.waiting >= 100", "errors of visit == 0 before 3s", "errors of visit >= 1"],
	},
	"github-2012": {
		commands: ["3s cut power board-1", "6s cut server-1 server-2"],
		seconds: [2.9, 9],
		effects: ["not holds pair.oneWriter"],
	},
	"github-2018": {
		commands: ["3s partition {@east} {*}", "8s heal partition"],
		seconds: [2.9, 11],
		effects: ["not holds db.noLostWrite"],
	},
	gossip: {
		commands: ["12s partition {node-7 node-8} {*}", '15100ms ask node-1 "spread"', "28s heal partition"],
		seconds: [11.9, 21.9],
		effects: [
			"facts gossip.knows with origin=node-1 >= 30 between 12s and 28s",
			"facts gossip.knows of node-7 node-8 with origin=node-1 >= 2 after 28s",
		],
		doneSeconds: 33,
	},
	"launchnotes-2024": {
		commands: ["3s cut worker -> jobs", "7s heal worker jobs"],
		seconds: [2.9, 11],
		effects: ["not holds queue.noDuplicate"],
	},
	"leader-election": {
		commands: ["3s crash leader of server-*"],
		seconds: [2.9, 6],
		effects: ["facts raft.server with role=leader >= 1 after 3s"],
	},
	leaderless: {
		commands: ["3s crash store-2", "4s crash store-4"],
		seconds: [2.9, 8],
		effects: ["errors at ann bob >= 1 after 4s", "errors at ann bob == 0 before 4s"],
	},
	misbehaving: {
		commands: ['2s ask bad "throw"', "3s crash good"],
		seconds: [1.9, 4.5],
		effects: ["crashes of bad == 1", "errors of ping == 0 before 3s", "errors of ping >= 1"],
	},
	"movie-night": {
		commands: ["9s crash chicago-door"],
		seconds: [8.9, 13],
		effects: ["requests to ohio-door from laptop >= 1", "facts player.stall of laptop == 0 after 9s"],
	},
	"mutual-exclusion": {
		commands: ["3s crash node-2", "8s restart node-*"],
		seconds: [2.9, 7],
		effects: ["throughput of mutex.wait == 0 between 4s and 8s", "throughput of mutex.wait > 0 after 8s"],
		doneSeconds: 12,
	},
	"one-box-or-many": {
		commands: ["4s crash worker-2", "5s crash box"],
		seconds: [3.9, 9],
		effects: [
			"facts coupling.unanswered >= 1",
			"facts coupling.result of lead >= 3 after 5s",
			"facts coupling.result of box == 0 after 5s",
		],
		doneSeconds: 15,
	},
	"one-computer": {
		commands: ['4s ask laptop "primes 2000000 &"', "6s crash a1", '7s ask laptop "ps"'],
		seconds: [5.9, 12],
		effects: ["facts jobs.takeover >= 1", "errors of shell.command == 0"],
	},
	"one-computer-500": {
		commands: ['6s ask laptop "primes 200000000 -j 400 &"', "8s crash @rack-e"],
		seconds: [7.9, 16],
		effects: ["facts jobs.takeover >= 50", "errors of shell.command == 0"],
	},
	paxos: {
		commands: ['1s ask ann "propose"', "2s crash ann", "2600ms crash acceptor-1", '3200ms ask bob "propose"'],
		seconds: [1.9, 4],
		effects: ["facts paxos.learned of bob with value=pizza >= 1", "holds paxos.agreement"],
	},
	ping: {
		commands: ["2s cut client-1 server-1", "3s heal client-1 server-1", "4s crash server-1"],
		seconds: [1.9, 5.5],
		effects: ["errors of ping >= 1 between 2s and 3s", "errors of ping >= 1 after 4s"],
	},
	"posthog-2025": {
		commands: ["3s pause db", "6s resume db"],
		seconds: [2.9, 12],
		effects: ["throughput of visit == 0 after 9s"],
	},
	"primary-replicas": {
		commands: ["3s partition {db-1 shop} {*}", "7s heal partition"],
		seconds: [2.9, 9],
		effects: ["not holds db.noLostWrite"],
	},
	"quorum-of-three": {
		commands: ["3s cut server-1 server-2", "5s cut server-1 witness"],
		seconds: [2.9, 9],
		effects: [
			"facts pair.role of server-2 with role=active == 0 before 5s",
			"facts pair.role of server-2 with role=active >= 1",
			"holds pair.oneWriter",
		],
	},
	"server-on-fire": {
		commands: ["8s crash machine-3"],
		seconds: [7.9, 13],
		effects: ["facts jobs.takeover >= 1"],
		victim: { name: "machine-3", check: "facts jobs.job with owner=machine-3 >= 1 before 8s" },
	},
	shards: {
		commands: ['2s ask monitor "add"', "3s crash b-*"],
		seconds: [1.9, 5],
		effects: ["facts db.arrived >= 1", "dropped to b-* from shop >= 1", "throughput of db-client.read > 0 after 4s"],
	},
	"shopping-cart": {
		commands: ["5s crash web-2"],
		seconds: [4.9, 10],
		effects: ["not holds carts.nothingLost"],
	},
	"slack-2022": {
		commands: ["3s crash cache", "6s restart cache"],
		seconds: [2.9, 12],
		effects: ["throughput of visit <= 5 after 9s"],
	},
	"slowest-answer": {
		commands: ["3s crash server-1", "5s crash server-2"],
		seconds: [2.9, 9.5],
		effects: ["errors of query == 0 before 5s", "errors of query >= 1", "throughput of query == 0 after 6500ms"],
	},
	"split-brain": {
		commands: ["3s cut server-1 server-2"],
		seconds: [2.9, 7],
		effects: ["not holds pair.noLostOrder", "facts pair.role of server-2 with role=active >= 1"],
	},
	"stack-overflow-2016": {
		commands: ["3s crash home-page"],
		seconds: [2.9, 8],
		effects: ["throughput of visit == 0 after 6s"],
	},
	"ten-thousand-drives": {
		commands: ["600s crash texas-a-1"],
		seconds: [590, 2000],
		effects: ["highest drives.missing >= 100", "delivered drives.rebuilt >= 1 after 600s"],
	},
	"three-copies": {
		commands: ["12s crash @texas"],
		seconds: [11.9, 17.6],
		effects: ["throughput of files.open > 0 after 12s", "delivered files.make >= 1 after 12s"],
		doneSeconds: 28,
	},
	tickets: {
		commands: ["3s crash server", "4s restart server"],
		seconds: [2.9, 6],
		effects: ["not holds tickets.unique"],
	},
	"two-phase-commit": {
		commands: ["3s crash participant-3", "4500ms crash coordinator"],
		seconds: [2.9, 10],
		effects: [
			"facts commit.voted of participant-1 participant-2 >= 2 after 3s",
			"facts commit.decided == 0 after 4700ms",
		],
	},
	"web-shop": {
		commands: ["3s crash reviews"],
		seconds: [2.9, 6],
		effects: ["facts web.dependency with breaker=open >= 1", "errors of visit == 0"],
		doneSeconds: 9,
	},
	"which-came-first": {
		commands: ["2s ask B greet", "3s ask A greet"],
		seconds: [2.9, 4],
		effects: ["not holds clock.noUpdateLost"],
	},
};
