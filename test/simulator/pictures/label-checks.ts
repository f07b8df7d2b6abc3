/**
 * Compares the nodes' labels with the memory of their services, which the kernel inspects, and with probes through its
 * network. The labels come from published facts and the projection, so the two share no code.
 */
import { expect } from "vitest";
import { captionFactNames, captionScene, readCaptions } from "../../../src/drawing/run-captions.ts";
import { describeScene, type TopologyScene } from "../../../src/drawing/topology/topology-scene.ts";
import { captionsByName, roleResolver } from "../../../src/os/profiles.ts";
import { skewText } from "../../../src/shared/time-text.ts";
import { usPerSecond } from "../../../src/shared/units.ts";
import type { ServiceConclusion } from "../../../src/shared/view/view.ts";
import type { LabMoment } from "./lab-truth.ts";
import { countReach, findWorkingLeader, type Inspected, inspectAll } from "./service-truth.ts";

const labelCharsMax = 22;
/** A Raft server publishes its role once its log is synced. */
const recoveryUs = 20_000;

const stoppedLabels = new Map<string | undefined, RegExp>([
	["down", /^(down, (was the leader|was the primary|believed up|had message \d+))?$/],
	["paused", /^(paused, believed up)?$/],
]);

const sizeOf = (value: unknown): number => Object.keys(value as object).length;
const numberIn = (label: string): number => Number(/\d[\d,]*/.exec(label)?.[0].replaceAll(",", ""));
const exactly = (text: unknown): RegExp => new RegExp(`^${text}$`);

/** The labels that are true of a node that is up; the empty label if it may have none. */
type Truth = (own: Inspected, all: readonly Inspected[], moment: LabMoment) => RegExp;

const raftTruth: Truth = (own, all, moment) => {
	const leader = findWorkingLeader(all, moment);
	if (
		own.state.role === "starting" ||
		moment.atUs - (moment.window.view.nodes[own.node]?.restartedUs ?? 0) < recoveryUs
	)
		return /^(?!.*leader( of term \d+)?$)|^cut off/;
	const role = own.state.role === "follower" ? "follower" : "candidate";
	if (all.every(({ state }) => state.lastIndex === 0 && state.role !== "leader")) return exactly(role);
	if (own === leader) return exactly(`leader of term ${own.state.term}`);
	if (own.state.role === "leader") return /^(outdated leader|leader, no quorum)$/;
	if (leader === undefined) return exactly(`${countReach(own, all, moment)} votes? in reach`);
	if (!moment.canTalk(own.node, leader.node)) return /^cut off from leader$/;
	return exactly(role);
};

const membershipTruth: Truth = ({ state }) => {
	const opinions = Object.entries(state.members as Record<string, string>);
	const [dead = [], suspected = []] = ["dead", "suspected"].map((opinion) =>
		opinions.flatMap(([name, text]) => (text.startsWith(opinion) ? [name] : [])),
	);
	if (dead.length > 0) return exactly(dead.length === 1 ? `“${dead[0]} is dead”` : `“${dead.length} are dead”`);
	if (suspected.length > 0)
		return exactly(`suspects ${suspected.length === 1 ? suspected[0] : `${suspected.length} nodes`}`);
	return /^(“all are alive”)?$/;
};

/** A lock is held from its grant until its release arrives, so its owner knows the holder. */
const deadlockTruth: Truth = ({ name, state }, all) => {
	const holder = all.find((owner) => owner.name === state.waitsFor)?.state.resourceHeldBy ?? null;
	if (state.waitsFor !== null && holder !== name) return exactly(`waits for ${holder ?? "a lock"}`);
	const heldCount = all.filter((owner) => owner.state.resourceHeldBy === name).length;
	return exactly(heldCount === 0 ? "" : `holds ${heldCount} locks?`);
};

const truths: { readonly [service: string]: Truth } = {
	store: raftTruth,
	membership: membershipTruth,
	deadlock: deadlockTruth,
	gossip: ({ state }) => (state.knows ? /^knows the rumour$/ : /^does not know it$/),
	elections: ({ name, state }) => {
		if (state.leader === name) return /^leader$/;
		return state.electing || state.leader === "none" ? /^(in an election)?$/ : exactly(`follows ${state.leader}`);
	},
	// A server publishes no role for an attempt to take over.
	pair: ({ state }) => (state.role === "active" ? /^active$/ : /^standby$/),
	"mutual-exclusion": ({ state }) =>
		state.state === "inside" ? /^in critical section$/ : state.state === "waiting" ? /^wait/ : /^$/,
	commit: ({ state }) => (sizeOf(state.inDoubt) > 0 ? /./ : /^(?!.*blocked)/),
	"cart-server": ({ state }) =>
		exactly(state.keeps === "memory" ? `${state.cartsInMemory} carts? in memory` : "keeps no carts"),
	"quorum-store": ({ state }) => new RegExp(`^(cart-\\d: no quorum|lacks|holds|stores ${sizeOf(state.keys)} key)`),
	"files-blocks": ({ state }) => new RegExp(`^($|has job|copies|${sizeOf(state.copies)} replica)`),
	player: ({ state }) =>
		exactly(state.film === "" ? "" : `film ${state.phase}`.replace(/film (playing|stalled)/, "$1")),
	"paxos-proposer": ({ state }) =>
		state.phase === "done"
			? exactly(`learned: ${state.value}`)
			: new RegExp(`^wants ${state.own}$| ${state.ballot}\\b`),
};

/** A client's requests are its spans without a parent. */
function checkRequests(label: string, node: number, { spans, atUs }: LabMoment, context: string): void {
	const own = [...(spans[node]?.values() ?? [])];
	const lastSecond = Math.floor(atUs / usPerSecond) - 1;
	const countEnded = (status: string): number =>
		own.filter(({ end }) => end?.status === status && Math.floor(end.atUs / usPerSecond) === lastSecond).length;
	if (/requests? waits?$/.test(label))
		expect(numberIn(label), context).toBe(own.filter(({ end }) => end === undefined).length);
	if (/errors? a second$/.test(label)) expect(numberIn(label), context).toBe(countEnded("error"));
	const outcomes = ["ok", "error"].filter((status) => countEnded(status) > 0);
	if (/^no errors$/.test(label)) expect(outcomes, context).toEqual(["ok"]);
	if (/^every \w+ fails$/.test(label)) expect(outcomes, context).toEqual(["error"]);
}

function checkConclusion(conclusion: ServiceConclusion | undefined, moment: LabMoment, context: string): void {
	const { text = "", isProblem = false } = conclusion ?? {};
	const servers = inspectAll(moment, "store");
	const hasElected = servers.some(({ state }) => Number(state.commit) > 0);
	if (hasElected) expect(isProblem, `${context}: ${text}`).toBe(findWorkingLeader(servers, moment) === undefined);
	const gossipers = inspectAll(moment, "gossip");
	if (gossipers.length > 0) expect(numberIn(text), context).toBe(gossipers.filter(({ state }) => state.knows).length);
	const activeCount = inspectAll(moment, "pair").filter(({ isUp, state }) => isUp && state.role === "active").length;
	expect(text === "both servers are active", context).toBe(activeCount > 1);
}

/** A clock's offset is that of the time which its node would tell, and "dead" is what its peers have in memory. */
function checkMarks({ nodes }: TopologyScene, moment: LabMoment): void {
	const { kernel, atUs } = moment;
	for (const { node, name, state } of inspectAll(moment, "time-sync").filter(({ isUp }) => isUp)) {
		const errorUs = kernel.wallUs(node) + Number(state.correctionUs) - kernel.nowUs;
		expect(nodes[node]?.skew, `${name} at ${atUs} us`).toBe(skewText(errorUs));
	}
	const members = inspectAll(moment, "membership");
	for (const { name, isConsideredDead = false } of members.length === 0 ? [] : nodes) {
		const opinions = members.map(({ state }) => (state.members as Record<string, string>)[name] ?? "");
		const isDead =
			opinions.some((text) => text.startsWith("dead")) && !opinions.some((text) => text.startsWith("suspected"));
		expect(isConsideredDead, `${name} at ${atUs} us`).toBe(isDead);
	}
}

/** A label about a balancer's belief agrees with its memory, and a server that it has misjudged has one in `front-door`. */
function checkBeliefs(labels: readonly string[], moment: LabMoment): void {
	const { plan, kernel, atUs, window } = moment;
	const balancers = inspectAll(moment, "balancer").map(({ node, state }) => ({
		node,
		servers: state.servers as Record<string, { readonly state: string }>,
	}));
	for (const [node, { name }] of plan.nodes.entries()) {
		const states = balancers.flatMap(({ servers }) => servers[name]?.state ?? []);
		const judged = [...new Set(states.filter((state) => state !== "unknown"))];
		const belief = /believed (\w+)$/.exec(labels[node] ?? "")?.[1];
		const hasOwnWord = kernel.nodes[node]?.status === "booting" || window.view.nodes[node]?.drain !== undefined;
		const isMisjudged = judged.includes(kernel.nodes[node]?.status === "up" ? "down" : "up");
		const isRequired = plan.labId === "front-door" && !hasOwnWord && isMisjudged;
		if (belief !== undefined || isRequired) expect([belief], `${name} at ${atUs} us`).toEqual(judged);
	}
	for (const { node, servers } of balancers) {
		const subject = /^believes (\S+)/.exec(labels[node] ?? "")?.[1];
		const down = Object.keys(servers).filter((name) => servers[name]?.state === "down");
		const upCount = Object.values(servers).filter(({ state }) => state === "up").length;
		if (subject !== undefined)
			expect(upCount > 0 ? [down.join(), String(upCount)] : ["none"], `at ${atUs} us`).toContain(subject);
	}
}

/** @returns the labels that the scene has */
export function checkLabels(moment: LabMoment): readonly string[] {
	const { plan, kernel, atUs, window } = moment;
	const { entries } = window.facts.query(new Set(captionFactNames(plan, captionsByName)));
	const captions = readCaptions({ plan, facts: entries, cluster: window.view }, captionsByName);
	const roleFacts = window.facts.query(new Set(roleResolver.factNameIndexes(plan))).entries;
	const nodeRoles = roleResolver.resolve(plan, roleFacts, window.view.nodes);
	const skewsUs = plan.nodes.map((_, node) => kernel.wallUs(node) - kernel.nowUs);
	const scene = captionScene(describeScene({ plan, view: window.view, nodeRoles, skewsUs }), captions);
	checkMarks(scene, moment);
	const labels = scene.nodes.map(({ caption }) => caption?.text ?? "");
	const contextOf = (node: number): string => `${plan.nodes[node]?.name} at ${atUs} us`;
	for (const [node, label] of labels.entries()) {
		const status = kernel.nodes[node]?.status;
		expect(label.length, `${contextOf(node)}: ${label}`).toBeLessThanOrEqual(labelCharsMax);
		if (status !== "up") expect(label, contextOf(node)).toMatch(stoppedLabels.get(status) ?? /^$/);
		checkRequests(label, node, moment, contextOf(node));
	}
	for (const [service, truth] of Object.entries(truths)) {
		const all = inspectAll(moment, service);
		for (const own of all.filter(({ isUp }) => isUp))
			expect(labels[own.node], `${contextOf(own.node)}: ${JSON.stringify(own.state)}`).toMatch(truth(own, all, moment));
	}
	for (const { node, state } of inspectAll(moment, "gossip"))
		expect(scene.nodes[node]?.isFilled, contextOf(node)).toBe(state.knows);
	checkBeliefs(labels, moment);
	checkConclusion(captions.conclusion, moment, `at ${atUs} us`);
	return labels;
}
