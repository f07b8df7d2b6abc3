/**
 * Accounts for every number that is painted. It is part of a text of the scene, which drawing-checks.ts compares with the
 * truth, or the painter has derived it, and it is counted here.
 */
import { outlineLab } from "../../../src/drawing/lab-outline.ts";
import type { TopologyLayout } from "../../../src/drawing/topology/topology-layout.ts";
import type { NodeLook } from "../../../src/drawing/topology/topology-scene.ts";
import { captionsByName } from "../../../src/os/profiles.ts";
import { usPerSecond } from "../../../src/shared/units.ts";
import { numbersIn, type Oracle, type Oracles, type Question, Verifier } from "./oracle.ts";
import { opinionsOf, timeOf } from "./oracles/algorithms.ts";
import { linkDirections } from "./oracles/faults.ts";
import { sumOf, type Truth } from "./truth.ts";

/** Whether a text is the other, a line of it, or its beginning with an ellipsis. Only an ellipsis may split a number. */
function isPartOf(painted: string, whole: string): boolean {
	const part = painted.replace(/…$/, "").trim();
	const start = whole.indexOf(part);
	const isWithinNumber = (at: number): boolean =>
		/\d[,.]?$/.test(whole.slice(0, at)) && /^[,.]?\d/.test(whole.slice(at));
	return start >= 0 && !isWithinNumber(start) && (painted.endsWith("…") || !isWithinNumber(start + part.length));
}

function sceneTexts({ plan, names, moment }: Truth): readonly string[] {
	const { nodes, gauges = [], shelves = [], legend = [] } = moment.window.scene;
	const outline = outlineLab(plan, captionsByName);
	return [
		...names,
		...plan.switches.map(({ name }) => name),
		...outline.groups.map(({ title }) => title),
		...outline.shelves.flatMap(({ title = "", rowNames = [] }) => [title, ...rowNames]),
		...nodes.flatMap(({ caption, skew }) => [caption?.text ?? "", skew]),
		...gauges.flatMap(({ texts, note = "" }) => [...texts, note]),
		...shelves.flatMap(({ title = "", note, tokens }) => [
			title,
			...(note?.texts ?? []),
			...tokens.map(({ text }) => text),
		]),
		...legend.map(({ text }) => text),
	];
}

/** The sums of the scene's flows on each lane. */
function laneTotals({ moment }: Truth, { laneOf }: TopologyLayout) {
	return [...Map.groupBy(moment.window.scene.flows ?? [], ({ from, to }) => laneOf(from, to)).values()].map(
		(flows) => ({
			count: sumOf(flows.map(({ count }) => count)),
			servedCount: sumOf(flows.map(({ servedCount }) => servedCount)),
			failedCount: sumOf(flows.map(({ failedCount }) => failedCount)),
			isUncertain: flows.some(({ isUncertain }) => isUncertain),
		}),
	);
}

const secondsPerHour = 3_600;

/** Whether the clock of some node shows this time, which is rounded down to a tenth of a second. */
function showsTime(
	truth: Truth,
	{ minutes, seconds }: { readonly minutes: number; readonly seconds: number },
): boolean {
	return truth.names.some((name) => {
		const correctionUs = Number(truth.memory(name, "time-sync").correctionUs ?? 0);
		const timeUs = truth.atUs + Number(truth.node(name)?.skewUs) + correctionUs;
		const tenths = Math.floor((10 * timeUs) / usPerSecond) + 10 * secondsPerHour;
		return tenths % (10 * secondsPerHour) === Math.round(10 * (minutes * 60 + seconds));
	});
}

const stateWords: { readonly [word: string]: NodeLook["state"] } = {
	starting: "booting",
	"considered dead": "consideredDead",
};

function paintedOracles(layout: TopologyLayout): Oracles {
	const groups = layout.items.filter(({ kind }) => kind !== "node" && kind !== "switch");
	const inSomeGroup =
		(counts: (look: NodeLook, question: Question) => boolean): Oracle =>
		(question) => {
			const { nodes } = question.truth.moment.window.scene;
			const countIn = (members: readonly number[]): number =>
				nodes.filter((look, node) => members.includes(node) && counts(look, question)).length;
			return groups.some(({ vertices }) => countIn(vertices) === question.numbers[0]);
		};
	const onSomeLane =
		(holds: (lane: ReturnType<typeof laneTotals>[number], question: Question) => boolean): Oracle =>
		(question) =>
			laneTotals(question.truth, layout).some((lane) => holds(lane, question));
	const sizesOfShelves = ({ truth }: Question): readonly number[] =>
		(truth.moment.window.scene.shelves ?? []).flatMap(({ tokens, unlistedCount = 0 }) => [
			tokens.length + unlistedCount,
			tokens.filter(({ state }) => state !== "missing" && state !== "moved").length + unlistedCount,
		]);
	const shelfNouns = (layout.outline?.shelves ?? []).flatMap(({ noun }) => noun);
	return {
		"# a second,?": onSomeLane(({ count }, { numbers }) => count === numbers[0]),
		"# a second, # fails?": onSomeLane(
			({ count, failedCount }, { numbers }) => count === numbers[0] && failedCount === numbers[1],
		),
		"# a second, (all|most) .+": onSomeLane(
			({ count, servedCount, failedCount }, { numbers, words }) =>
				count === numbers[0] && (words[0] === "all" ? servedCount === 0 : failedCount > servedCount),
		),
		"# a second, (?:lost|error|no answer)": onSomeLane(
			({ count, servedCount, failedCount, isUncertain }, { numbers }) =>
				count === numbers[0] && isUncertain && (servedCount === 0 || failedCount > servedCount),
		),
		"# fails?": onSomeLane(({ failedCount }, { numbers }) => failedCount === numbers[0]),
		"#": onSomeLane(({ count }, { numbers }) => count === numbers[0]),
		// The report reads the clocks a microsecond before the kernel does.
		"TIME (?:ahead|behind)": ({ truth, numbers: [shownUs = 0] }) => {
			const timesUs = truth.running("time-sync").map((node) => timeOf(truth, node));
			return timesUs.some((timeUs) => Math.abs(Math.abs(timeUs - Number(timesUs[0])) - shownUs) <= 1);
		},
		"queue #": ({ truth, numbers }) => truth.traffic.backlogs.some(({ length }) => length === numbers[0]),
		"# (up|down|paused|starting|slow|leader|off|suspected|considered dead|draining|drained)": inSomeGroup(
			({ state }, { words: [word = ""] }) => state === (stateWords[word] ?? word),
		),
		"# clocks? off": inSomeGroup(({ skew }) => skew !== ""),
		"# failing": ({ truth, numbers }) => {
			const failing = truth.traffic.flows.filter(({ isFailing }) => isFailing).flatMap(({ from, to }) => [from, to]);
			return groups.some(
				({ vertices }) => vertices.filter((node) => failing.includes(node)).length >= Number(numbers[0]),
			);
		},
		"# links? (cut|blocked|losing all|holding|changed)": ({ truth, numbers, words: [word = ""] }) => {
			const state = { "losing all": "lossy", holding: "clogged" }[word] ?? word;
			const { links: looks } = truth.moment.window.scene;
			const isInState = (link: number): boolean => looks[link]?.forward === state || looks[link]?.backward === state;
			return groups.some(({ links }) => links.filter(isInState).length === numbers[0]);
		},
		"(?:suspected |considered dead |dead )?by #(?: of #)?": ({ truth, numbers: [count, total = 0] }) => {
			const members = truth.running("membership");
			const doubts = members.flatMap((name) =>
				["suspected", "dead"].flatMap((opinion) => opinionsOf(truth.memory(name, "membership"), opinion)),
			);
			return (
				total < members.length && members.some((name) => doubts.filter((other) => other === name).length === count)
			);
		},
		"#:#:#(?:–(?:#:#:)?#)?": ({ truth, numbers: [, minutes = 0, seconds = 0, ...end] }) =>
			showsTime(truth, { minutes, seconds }) &&
			(end.length === 0 || showsTime(truth, { minutes: end.at(-2) ?? minutes, seconds: Number(end.at(-1)) })),
		"(?:TIME)?(?: · )?(?:loss #%)?(?: · )?(?:filter #)?": ({ truth, text, numbers }) =>
			linkDirections(truth).some(({ model: { floorUs, lossRatio, filter = 0 } }) => {
				const values = [
					/^\d/.test(text) && floorUs,
					text.includes("loss") && lossRatio * 100,
					text.includes("filter") && filter,
				];
				return values.filter((value) => value !== false).join() === numbers.join();
			}),
		"\\+#(?: more)?": (question) => {
			const slots = (layout.outline?.shelves ?? []).map((place) => place.slots);
			const count = Number(question.numbers[0]);
			return sizesOfShelves(question).some((size) => size >= count && size - count <= Math.max(...slots));
		},
		[`# (?:${shelfNouns.join("|")}|[a-z ]+…)`]: (question) =>
			sizesOfShelves(question).includes(Number(question.numbers[0])),
	};
}

export function checkPainted(
	truth: Truth,
	{ layout, texts }: { readonly layout: TopologyLayout; readonly texts: readonly string[] },
	verifier: Verifier,
): void {
	const known = sceneTexts(truth);
	const own = new Verifier([{ painted: paintedOracles(layout) }]);
	for (const text of new Set(texts))
		if (numbersIn(text, truth.allNames).length > 0 && !known.some((whole) => isPartOf(text, whole)))
			own.verify(truth, "painted", { text });
	verifier.problems.push(...own.problems);
}
