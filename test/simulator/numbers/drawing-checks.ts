/** Compares what a scene says of nodes, gauges, shelves and flows with the truth. */
import { outlineLab } from "../../../src/drawing/lab-outline.ts";
import type { NodeLook, TopologyScene } from "../../../src/drawing/topology/topology-scene.ts";
import { captionsByName } from "../../../src/os/profiles.ts";
import type { Flow } from "../../../src/shared/events/traffic.ts";
import { longQueueMin } from "../../../src/shared/view/gauges.ts";
import { probeLinks } from "../pictures/link-probe.ts";
import { type Claim, numbersIn, parseAmount, type Verifier } from "./oracle.ts";
import { opinionsOf } from "./oracles/algorithms.ts";
import type { Truth } from "./truth.ts";

/** `raft-log:3` is a `raft-log`. */
const kindOf = (place: string): string => place.replace(/:.*/, "");

/** The states that a node may be drawn in. */
function trueStates(truth: Truth, name: string): readonly string[] {
	const { status = "off", slowdown = 1 } = truth.node(name) ?? {};
	if (status !== "up") return [status];
	const hasOpinion = (opinion: string): boolean =>
		truth
			.running("membership")
			.some((other) => truth.recent(other, "membership").some((memory) => opinionsOf(memory, opinion).includes(name)));
	const isInRole = (service: string, field: string, value: string): boolean =>
		truth.recent(name, service).some((memory) => memory[field] === value);
	const isLeader =
		isInRole("store", "role", "leader") ||
		isInRole("db-server", "role", "primary") ||
		isInRole("pair", "role", "active") ||
		isInRole("elections", "leader", name);
	const conditions = {
		suspected: hasOpinion("suspected") || hasOpinion("dead"),
		consideredDead: hasOpinion("dead"),
		draining: truth.memory(name, "web-server").draining === true,
		drained: truth.memory(name, "web-server").draining === true,
		slow: slowdown > 1,
		leader: slowdown <= 1 && isLeader,
		up: slowdown <= 1,
	};
	return Object.entries(conditions).flatMap(([state, holds]) => (holds ? [state] : []));
}

function checkNode(truth: Truth, { name, state, caption, skew }: NodeLook, verifier: Verifier): void {
	const states = trueStates(truth, name);
	if (!states.includes(state)) verifier.report(truth, `${name} is drawn as ${state}, but is ${states.join(" or ")}`);
	// The word for its state comes first.
	const text = caption?.text.replace(/^(down|paused|starting|slow), /, "");
	if (text !== undefined) verifier.verify(truth, "caption", { text, node: name }, true);
	if (skew === "") return;
	const errorUs = Number(truth.node(name)?.skewUs) + Number(truth.memory(name, "time-sync").correctionUs ?? 0);
	const { min, max } = parseAmount(skew.slice(1));
	const amountUs = skew.startsWith("+") ? errorUs : -errorUs;
	if (amountUs < min || amountUs > max) verifier.report(truth, `${name} has the skew ${skew}, but it is ${errorUs} µs`);
}

/** The shorter wordings may only repeat numbers of the longest. */
function checkWordings(
	truth: Truth,
	verifier: Verifier,
	{
		place,
		texts: [text = "", ...shorter],
		...claim
	}: Omit<Claim, "text"> & { place: string; texts: readonly string[] },
): void {
	verifier.verify(truth, place, { ...claim, text });
	const numbersOf = (wording: string) => numbersIn(wording.replaceAll(/(?<=\d),/g, ""), truth.names);
	for (const wording of shorter)
		if (!numbersOf(wording).every((number) => numbersOf(text).includes(number)))
			verifier.report(truth, `${place} “${wording}” has other numbers than “${text}”`);
}

function checkGaugesAndShelves(truth: Truth, scene: TopologyScene, verifier: Verifier): void {
	const outline = outlineLab(truth.plan, captionsByName);
	for (const { place: id, texts, note } of scene.gauges ?? []) {
		const node = String(truth.names[outline.places.find((each) => each.id === id)?.node ?? -1]);
		const place = `gauge ${kindOf(id)}`;
		checkWordings(truth, verifier, { place, node, texts });
		if (note !== undefined) verifier.verify(truth, place, { node, text: note });
	}
	for (const shelf of scene.shelves ?? []) {
		const { nodes = [], title: fixedTitle } = outline.shelves.find(({ id }) => id === shelf.place) ?? {};
		const holders = nodes.map((node) => String(truth.names[node]));
		const claim = { node: holders[0] ?? "", holders, shelf };
		const kind = kindOf(shelf.place);
		verifier.verify(truth, `title ${kind}`, { ...claim, text: shelf.title ?? fixedTitle ?? "" });
		for (const token of shelf.tokens) verifier.verify(truth, `token ${kind}`, { ...claim, token, text: token.text });
		if (shelf.note) checkWordings(truth, verifier, { ...claim, place: `note ${kind}`, texts: shelf.note.texts });
	}
	for (const { text } of scene.legend ?? []) verifier.verify(truth, "legend", { text });
}

/** A flow that only recalls a failure has no numbers. */
function countsOf(flow: Flow | undefined): readonly (number | boolean)[] {
	const { count = 0, servedCount = 0, failedCount = 0, isFailing = false } = flow ?? {};
	return [count, servedCount, failedCount, isFailing && count + failedCount > 0];
}

function checkTraffic(truth: Truth, { flows, backlogs }: TopologyScene, verifier: Verifier): void {
	if (flows === undefined || backlogs === undefined) return;
	const nameOf = ({ from, to }: Flow): string => `${truth.names[from]} to ${truth.names[to]}`;
	const pairs = new Map([...flows, ...truth.traffic.flows].map((flow) => [nameOf(flow), flow.from]));
	for (const [name, from] of pairs) {
		const [shown, counted] = [flows, truth.traffic.flows].map((all) =>
			countsOf(all.find((flow) => nameOf(flow) === name)),
		);
		const isUncertain = String(shown) !== String(counted) && truth.hasMixedTimeouts(from);
		verifier.compare(
			truth,
			`the flow from ${name} (sent, served, failed, failing)`,
			isUncertain ? { shown: shown?.[0], counted: counted?.[0] } : { shown, counted },
		);
	}
	const [shown, counted] = [backlogs, truth.traffic.backlogs].map((all) =>
		all.flatMap(({ node, length }) => (length >= longQueueMin ? [`${truth.names[node]}: ${length}`] : [])),
	);
	verifier.compare(truth, "the list of long queues", { shown, counted });
}

const truthByLinkState = {
	up: "usable",
	changed: "usable",
	cut: "cut",
	clogged: "held",
	lossy: "losesAll",
	blocked: "blocked",
} as const;

function checkLinks(truth: Truth, { links }: TopologyScene, verifier: Verifier): void {
	const { plan, moment } = truth;
	const { directions } = probeLinks(plan, moment.commands);
	for (const [link, { forward, backward }] of links.entries())
		for (const [side, state] of [forward, backward].entries())
			if (!directions[link * 2 + side]?.has(truthByLinkState[state]))
				verifier.report(truth, `the link ${plan.links[link]?.name} is drawn as ${state} in direction ${side}`);
}

/** @param withLinks probing all links is slow */
export function checkScene(truth: Truth, verifier: Verifier, { withLinks }: { readonly withLinks: boolean }): void {
	const { scene } = truth.moment.window;
	for (const look of scene.nodes) checkNode(truth, look, verifier);
	checkGaugesAndShelves(truth, scene, verifier);
	checkTraffic(truth, scene, verifier);
	if (withLinks) checkLinks(truth, scene, verifier);
}
