/** The ways in which a lab can be composed, each with a cost for the clarity that it gives up. Pure. */

import { required } from "../../../shared/errors.ts";
import type { Plan } from "../../../shared/plan/plan.ts";
import { programNodesOf } from "../../../shared/projection/program-nodes.ts";
import type { LabOutline } from "../../../shared/view/outline.ts";
import type { Size } from "../../geometry/boxes.ts";
import { shapeForRole } from "../../node-state.ts";
import type { TopologyStyle } from "../item-sizes.ts";
import { searchedItemsMax } from "../wiring-layout/arrange.ts";
import { type Block, type BlockSource, canSplit, isLongFan, type Structure } from "./blocks.ts";
import { type Composition, joinTester } from "./compose.ts";
import type { Axis } from "./pieces.ts";
import { type ShelfForm, shelfRoom } from "./shelf-rooms.ts";

/** What two drawings have in common if they are to be compared. */
export interface Manner {
	readonly axis: Axis;
	readonly followsPositions: boolean;
	readonly style: TopologyStyle;
}

export interface FitRequest extends BlockSource {
	readonly plan: Plan;
	readonly size: Size;
	/** No shelf becomes a bar, even if the canvas has to grow. */
	readonly keepsTokens?: boolean | undefined;
	/** No symbol is larger, even if the canvas has room. */
	readonly radiusMax?: number | undefined;
	/** That of another drawing. The style becomes smaller, or the positions are given up, only if the lab does not fit. */
	readonly manner?: Manner | undefined;
}

/** From the largest. */
export const styles: readonly TopologyStyle[] = [
	{ radius: 34, fontPx: 18 },
	{ radius: 30, fontPx: 17 },
	{ radius: 26, fontPx: 16 },
	{ radius: 22, fontPx: 15 },
	{ radius: 18, fontPx: 14 },
	{ radius: 14, fontPx: 13.5 },
].map((style) => ({ ...style, fontPxMin: 13 }));

const crowdRateMin = 15;
const cornerBlocksMax = 2;

/** One way to set a part of the composition. Its cost is in steps of `styles`. */
type Choice = readonly [cost: number, values: Partial<Composition>];

const labelChoices: readonly Choice[] = [
	[0, { labels: "roomy" }],
	[0.1, { labels: "wide" }],
	[0.7, { labels: "wrapped" }],
	[9, { labels: "brief" }],
];
/** Room that no caption uses would only bend the links. */
const bareLabelChoices: readonly Choice[] = [
	[0, { labels: "wrapped" }],
	[9, { labels: "brief" }],
];
const gaugeChoices: readonly Choice[] = [
	[0, { gaugeScale: 1 }],
	[1.2, { gaugeScale: 0.75 }],
	[5.5, { gaugeScale: 0 }],
];
const shelfCosts: readonly (readonly [cost: number, form: ShelfForm])[] = [
	[0, "large"],
	[0.8, "long"],
	[2, "wrapped"],
	[3, "narrow"],
	[26, "bar"],
];
const memberChoices: readonly Choice[] = [
	[0, { members: { shape: "row", side: "below", labels: "wrapped" } }],
	[0.2, { members: { shape: "column", side: "right", labels: "wide" } }],
	[0.5, { members: { shape: "column", side: "right", labels: "wrapped" } }],
	[0.6, { members: { shape: "grid", side: "right", labels: "wide" } }],
	[0.9, { members: { shape: "grid", side: "right", labels: "wrapped" } }],
	[1, { members: { shape: "row", side: "below", labels: "narrow" } }],
	[5.5, { members: { shape: "column", side: "below", labels: "wrapped" } }],
	[7, { members: { shape: "grid", side: "right", labels: "brief" } }],
];
/** Between tiers that stand side by side, the width is scarce. */
const uprightMembers: Choice = [-0.2, { members: { shape: "column", side: "below", labels: "wrapped" } }];
/** The defaults, which the choices replace. */
const compact: Pick<Composition, "labels" | "gaugeScale" | "shelfForm" | "isLow" | "members"> = {
	labels: "wrapped",
	gaugeScale: 0,
	shelfForm: "bar",
	isLow: false,
	members: { shape: "grid", side: "right", labels: "wrapped" },
};
const costs = {
	otherAxis: 4.5,
	againstHint: 12,
	low: 0.6,
	nudge: 5,
	flatFan: 0.5,
	splitTier: 7,
	asideInTier: 3,
	oneCorner: 2,
	twoCorners: 8,
	wrappedSequence: 5,
};

/** Groups stand side by side under their clients. Other labs read from left to right. */
function preferredAxis({ tiers }: Structure, outline: LabOutline): Axis {
	if (outline.tiers !== undefined) return outline.tiers.kind === "rows" ? "y" : "x";
	return tiers.length === 1 || tiers.some((tier) => tier.filter(({ kind }) => kind === "frame").length > 2) ? "y" : "x";
}

function crowdOf({ model, outline }: FitRequest): number | undefined {
	const [client, other] = model.items.filter(({ role }) => shapeForRole(role) === "circle");
	return other === undefined && outline.usualRate >= crowdRateMin ? client?.vertices[0] : undefined;
}

/** One for each set of sizes. A sequence, such as a log, is harder to compare once it wraps. */
function shelfChoicesFor({ outline: { shelves }, keepsTokens }: FitRequest): readonly Choice[] {
	const choices = new Map<string, Choice>();
	for (const [cost, shelfForm] of shelfCosts) {
		if (keepsTokens && shelfForm === "bar") continue;
		const rooms = shelves.map((place) =>
			shelfRoom(place, { shelves, shelfForm, style: required(styles[0], "a style") }),
		);
		const wrapsSequence = rooms.some(({ place, rows }) => place.showsGaps && place.rowNames === undefined && rows > 1);
		const key = rooms.map(({ width, height }) => `${width} ${height}`).join();
		if (!choices.has(key)) choices.set(key, [cost + (wrapsSequence ? costs.wrappedSequence : 0), { shelfForm }]);
	}
	return [...choices.values()];
}

/** Those that make a difference to this lab. One of each list is taken. */
function choicesFor(structure: Structure, request: FitRequest): readonly (readonly Choice[])[] {
	const { outline, manner } = request;
	const { tiers, asides, followsPositions } = structure;
	const axis = followsPositions ? "x" : (manner?.axis ?? preferredAxis(structure, outline));
	const along = (each: Axis): Choice[1] =>
		each === "x" ? { axis: each, hasQueues: true, crowd: crowdOf(request) } : { axis: each, hasQueues: false };
	const turned: Choice = [outline.tiers ? costs.againstHint : costs.otherAxis, along(axis === "x" ? "y" : "x")];
	const longest = followsPositions ? 0 : Math.max(0, ...tiers.filter(canSplit).map(({ length }) => length));
	const lengths = longest < 4 ? [] : [...new Set([Math.ceil(longest / 2), Math.ceil(Math.sqrt(longest))])];
	const hasFrames =
		!followsPositions &&
		[...tiers.flat(), ...asides].some(
			(block) => block.kind === "frame" && block.tiers.length === 1 && block.nodes.length > 1,
		);
	// So many items need panning in any case, and a search would take too long.
	if (request.model.items.length > searchedItemsMax)
		return [[[0, { ...along(axis), tierLengthMax: lengths.at(-1) ?? Number.POSITIVE_INFINITY }]]];
	const axisChoices: readonly Choice[] = [
		[0, along(axis)],
		followsPositions ? [costs.nudge, { ...along(axis), mayNudge: true }] : turned,
	];
	const flatFans: readonly Choice[] =
		!followsPositions && tiers.some(isLongFan) ? [[costs.flatFan, { flattensFans: true }]] : [];
	const hasGrids = outline.places.some(({ kind }) => kind !== "bar");
	return [
		outline.isBare && followsPositions ? bareLabelChoices : labelChoices,
		hasGrids ? gaugeChoices : gaugeChoices.slice(0, 1),
		shelfChoicesFor(request),
		hasFrames ? [...(axis === "x" ? [uprightMembers] : []), ...memberChoices] : memberChoices.slice(0, 1),
		manner === undefined ? axisChoices : axisChoices.filter(([, values]) => values.axis === axis),
		[
			[0, { isLow: false }],
			[costs.low, { isLow: true }],
		],
		[
			[0, {}],
			...flatFans,
			...lengths.map((tierLengthMax, index): Choice => [costs.splitTier + index, { tierLengthMax }]),
		],
	];
}

export interface Attempt {
	readonly cost: number;
	readonly structure: Structure;
	/** In the smallest style. */
	readonly composition: Composition;
}

/** Shelves make a ring so wide that its clients fit better into a corner than into a tier. */
function withClientsInCorner(structure: Structure, { shelves }: LabOutline): readonly Structure[] {
	const blocks = structure.tiers.flat();
	const [ring, otherRing] = blocks.filter(({ kind }) => kind === "ring");
	if (ring === undefined || otherRing !== undefined || structure.followsPositions) return [];
	const others = blocks.filter((block) => block !== ring);
	const hasShelves = shelves.some(({ nodes }) => nodes.some((node) => ring.nodes.includes(node)));
	if (!hasShelves || others.length === 0 || others.length > cornerBlocksMax) return [];
	return [{ ...structure, tiers: [[ring]], asides: [...others, ...structure.asides] }];
}

/** From the cheapest. */
export function attemptsFor(structure: Structure, request: FitRequest): readonly Attempt[] {
	const base: Composition = {
		...compact,
		axis: "x",
		hasQueues: false,
		crowd: undefined,
		plan: request.plan,
		canvas: request.size,
		style: required(styles.at(-1), "a style"),
		noteWidthEm: 0,
		places: request.outline.places,
		shelves: request.outline.shelves,
		programNodes: new Set(programNodesOf(request.plan)),
		symbolRatio: 1,
		extraPx: 0,
		ringExtraPx: { x: 0, y: 0 },
		tierLengthMax: Number.POSITIVE_INFINITY,
		areJoined: joinTester(structure.connections),
	};
	const tierOf = (aside: Block): number =>
		Math.max(
			0,
			structure.tiers.findIndex((tier) => tier.some((block) => base.areJoined(aside, block))),
		);
	const tiers = structure.tiers.map((tier, index) => [
		...tier,
		...structure.asides.filter((aside) => tierOf(aside) === index),
	]);
	const withoutAsides = { ...structure, asides: [], tiers };
	let attempts: readonly Attempt[] = [
		{ cost: 0, structure, composition: base },
		...withClientsInCorner(structure, request.outline).map((cornered) => ({
			cost: cornered.asides.length - structure.asides.length === 1 ? costs.oneCorner : costs.twoCorners,
			structure: cornered,
			composition: base,
		})),
		...(structure.asides.length > 0 ? [{ cost: costs.asideInTier, structure: withoutAsides, composition: base }] : []),
	];
	for (const choices of choicesFor(structure, request))
		attempts = attempts.flatMap((attempt) =>
			choices.map(([cost, values]) => ({
				...attempt,
				cost: attempt.cost + cost,
				composition: { ...attempt.composition, ...values },
			})),
		);
	return attempts.toSorted((a, b) => a.cost - b.cost);
}
