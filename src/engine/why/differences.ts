/** Compares the measured quantities of a failing run with those of a run that lacks the cause, and words them. Pure. */
import { joinWithAnd } from "../../shared/command/wording.ts";
import { pluralise } from "../../shared/plural.ts";
import { isPeak, type Quantity } from "../../shared/service/quantity.ts";
import { formatAccountDuration, formatAccountTime } from "../../shared/time-text.ts";
import { formatThousands } from "../../shared/units.ts";
import type { Measurements, Sample } from "./quantity-recorder.ts";

export interface MeasuredPair {
	/** In the order of the measured series. */
	readonly quantities: readonly Quantity[];
	readonly failing: Measurements;
	readonly contrast: Measurements;
	/** Follows the other run's amount: "without the fault". */
	readonly contrastName: string;
	/** In the order of the plan. */
	readonly nodeNames: readonly string[];
	/** See `ComparedRuns`. */
	readonly reduced: Measurements | undefined;
}

/** Both ends are the beginnings of steps of the samples, or the end of the run. */
export interface ComparedPeriod {
	readonly fromUs: number;
	readonly endUs: number;
}

export interface Difference {
	readonly atUs: number;
	readonly nodes: readonly string[];
	readonly text: string;
}

type Wording = Omit<Quantity, "signal">;

interface Compared extends Pick<MeasuredPair, "contrastName" | "nodeNames"> {
	readonly own: readonly Sample[];
	readonly other: readonly Sample[];
	readonly wording: Wording;
	readonly period: ComparedPeriod;
}

/** Smaller differences are mostly a shift of the timing. Peaks vary more than counts. */
const countRatioMin = 2;
const countGapMin = 3;
const peakRatioMin = 3;
const peakCountMin = 3;
/** Of the kinds of log line that differ. */
const patternsShownMax = 2;
/** More nodes are only counted. */
const namesMax = 3;

const sum = (values: readonly number[]): number => values.reduce((total, value) => total + value, 0);

function totalsByNode(samples: readonly Sample[]): ReadonlyMap<string, number> {
	const totals = new Map<string, number>();
	for (const { node, value } of samples) totals.set(node, (totals.get(node) ?? 0) + value);
	return totals;
}

/** The nodes with clearly more in `high` than in `low`, and at least half of the largest such gap. */
function leadingNodes(high: ReadonlyMap<string, number>, low: ReadonlyMap<string, number>): readonly string[] {
	const gaps = [...high].flatMap(([node, total]) => {
		const other = low.get(node) ?? 0;
		const isClear = other === 0 || (total >= countRatioMin * other && total - other >= countGapMin);
		return isClear ? [{ node, gap: total - other }] : [];
	});
	const gapMax = gaps.reduce((largest, { gap }) => Math.max(largest, gap), 0);
	return gaps.filter(({ gap }) => 2 * gap > gapMax).map(({ node }) => node);
}

function amountText(value: number, { unit }: Wording): string {
	if (unit === "us") return formatAccountDuration(value);
	return value === 0 ? `no ${unit[1]}` : pluralise(value, ...unit);
}

function contrastText(value: number, { wording, contrastName }: Compared): string {
	if (value === 0) return `(none ${contrastName})`;
	return `(${wording.unit === "us" ? formatAccountDuration(value) : formatThousands(value)} ${contrastName})`;
}

function clauseOf(nodes: readonly string[], amount: string, { verb, rest }: Wording): string {
	const subject = nodes.length > namesMax ? pluralise(nodes.length, "node") : joinWithAnd(nodes);
	return [subject, verb, amount, ...(rest === undefined ? [] : [rest])].join(" ");
}

/** The nodes that did clearly less work. If one of them did none, all that did none are among them. */
function laggingNodes(own: ReadonlyMap<string, number>, other: ReadonlyMap<string, number>): readonly string[] {
	const lagging = leadingNodes(other, own);
	const isStandstill = lagging.some((node) => !own.has(node));
	return isStandstill ? [...lagging, ...[...other.keys()].filter((node) => !own.has(node))] : lagging;
}

/** The time at which the nodes fell behind the other run for good. */
function shortfallUs({ own, other, period }: Compared, nodes: ReadonlySet<string>): number {
	const changes = [...own.map((sample) => ({ ...sample, value: -sample.value })), ...other]
		.filter(({ node }) => nodes.has(node))
		.sort((a, b) => a.atUs - b.atUs);
	let deficit = 0;
	let sinceUs = period.fromUs;
	for (const { atUs, value } of changes) {
		if (deficit <= 0) sinceUs = atUs;
		deficit += value;
	}
	return sinceUs;
}

function countDifference(compared: Compared): (Difference & { readonly gap: number }) | null {
	const { wording, period, nodeNames } = compared;
	const own = totalsByNode(compared.own);
	const other = totalsByNode(compared.other);
	const leading = new Set(wording.isProgress ? laggingNodes(own, other) : leadingNodes(own, other));
	const nodes = nodeNames.filter((node) => leading.has(node));
	const ownTotal = sum(nodes.map((node) => own.get(node) ?? 0));
	const otherTotal = sum(nodes.map((node) => other.get(node) ?? 0));
	const gap = Math.abs(ownTotal - otherTotal);
	const contrast = contrastText(otherTotal, compared);
	const end = formatAccountTime(period.endUs);
	if (wording.isProgress) {
		const clause = clauseOf(nodes, (ownTotal > 0 ? "only " : "") + amountText(ownTotal, wording), wording);
		const text = `${clause} from ${formatAccountTime(period.fromUs)} to ${end} ${contrast}`;
		return { atUs: shortfallUs(compared, leading), nodes, text, gap };
	}
	const first = compared.own.find(({ node }) => leading.has(node));
	if (first === undefined) return null;
	const clause = clauseOf(nodes, amountText(ownTotal, wording), wording);
	const detail = first.detail === undefined ? "" : `${ownTotal === 1 ? ":" : ", starting with"} ${first.detail}`;
	return { atUs: first.atUs, nodes, text: `${clause}${ownTotal === 1 ? "" : ` by ${end}`}${detail} ${contrast}`, gap };
}

/** The other run's peak is that of all its nodes, because the role of the node can have moved. */
function peakDifference(compared: Compared): Difference | null {
	const { own, other, wording } = compared;
	const peak = own.reduce<Sample | null>((best, one) => (one.value > (best?.value ?? 0) ? one : best), null);
	const otherPeak = other.reduce((best, { value }) => Math.max(best, value), 0);
	if (peak === null || peak.value < peakRatioMin * otherPeak) return null;
	if (peak.value < peakCountMin && otherPeak > 0) return null;
	const clause = clauseOf([peak.node], `up to ${amountText(peak.value, wording)}`, wording);
	return { atUs: peak.atUs, nodes: [peak.node], text: `${clause} ${contrastText(otherPeak, compared)}` };
}

function within(samples: readonly Sample[] | undefined, { fromUs, endUs }: ComparedPeriod): readonly Sample[] {
	return (samples ?? []).filter(({ atUs }) => atUs >= fromUs && atUs < endUs);
}

/** A difference that is gone without the faults that are not needed is their effect, and no part of the chain. */
function dueToCause(pair: MeasuredPair, find: (pair: MeasuredPair) => readonly Difference[]): readonly Difference[] {
	const isForeign = pair.reduced !== undefined && find({ ...pair, failing: pair.reduced }).length === 0;
	return isForeign ? [] : find(pair);
}

/** The clear differences in the selected quantities, in the order of the descriptors. */
export function quantityDifferences(
	pair: MeasuredPair,
	period: ComparedPeriod,
	isSelected: (quantity: Quantity) => boolean,
): readonly Difference[] {
	return pair.quantities
		.filter(isSelected)
		.flatMap((quantity) => dueToCause(pair, (runs) => differencesIn(quantity, runs, period)));
}

function differencesIn(
	quantity: Quantity,
	{ quantities, failing, contrast, ...names }: MeasuredPair,
	period: ComparedPeriod,
): readonly Difference[] {
	const index = quantities.indexOf(quantity);
	const pairs = [...(failing.series[index] ?? [])].map(([pattern, samples]) => ({
		own: within(samples, period),
		other: within(contrast.series[index]?.get(pattern), period),
		wording: quantity,
		period,
		...names,
	}));
	if (isPeak(quantity.signal)) return pairs.flatMap((pair) => peakDifference(pair) ?? []);
	// One piece of work can simply have moved out of the period, and a single election is a turning point anyway.
	const gapMin = quantity.signal.kind === "logLines" ? 1 : 2;
	const counts = pairs.flatMap((pair) => countDifference(pair) ?? []).filter(({ gap }) => gap >= gapMin);
	return counts.sort((a, b) => b.gap - a.gap).slice(0, patternsShownMax);
}
