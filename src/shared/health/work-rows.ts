/** The work of a run over time, as the window draws it. Pure. */
import { oneLine } from "../events/preview.ts";
import { type Health, stepsMax, type WorkRow } from "./health.ts";
import type { WorkKind } from "./work.ts";
import { groupByNoun, totalOf } from "./work-counts.ts";
import type { Unit } from "./work-ledger.ts";

const keyRowsMax = 3;
const keyCharsMax = 40;
const stepUsMin = 10_000;

/** One, two or five times a power of ten. */
function stepUsFor(atUs: number): number {
	for (let powerUs = stepUsMin; ; powerUs *= 10)
		for (const factor of [1, 2, 5]) if (atUs < factor * powerUs * stepsMax) return factor * powerUs;
}

/** " for cart-1" */
export function keyScope({ keyWord = "for" }: WorkKind, keys: readonly string[]): string {
	return ` ${keyWord} ${keys.map((key) => oneLine(key, keyCharsMax)).join(" and ")}`;
}

function rowOf(units: readonly Unit[], key: string | null, { atUs, stepUs }: Steps): WorkRow {
	const { kind } = units[0] as Unit;
	const length = Math.floor(atUs / stepUs) + 1;
	const zeros = (): number[] => new Array<number>(length).fill(0);
	const [served, failed, waiting] = [zeros(), zeros(), zeros()] as const;
	const add = (series: number[], timeUs: number, count: number): void => {
		const step = Math.floor(timeUs / stepUs);
		series[step] = (series[step] as number) + count;
	};
	for (const { beganUs, endUs, outcome } of units) {
		add(waiting, beganUs, 1);
		if (endUs > atUs) continue;
		add(waiting, endUs, -1);
		if (outcome !== "void") add(outcome === "served" ? served : failed, endUs, 1);
	}
	for (let step = 1; step < length; step++) add(waiting, step * stepUs, waiting[step - 1] as number);
	const scope = key === null ? "" : keyScope(kind, [key]);
	const shownKey = key === null ? null : oneLine(key, keyCharsMax);
	return {
		...totalOf(kind, units, atUs, scope),
		key: shownKey,
		label: kind.noun.many + scope,
		served,
		failed,
		waiting,
	};
}

interface Steps {
	readonly atUs: number;
	readonly stepUs: number;
}

/** @param troubled the bad units whose keys get rows, unless these are many, or there is only one key */
export function workRowsAt(units: readonly Unit[], troubled: readonly Unit[], atUs: number): Health["work"] {
	const steps = { atUs, stepUs: stepUsFor(atUs) };
	const troubledByNoun = groupByNoun(troubled);
	const begun = groupByNoun(units.filter(({ isDemand, beganUs }) => !isDemand && beganUs <= atUs));
	const rows = [...begun].flatMap(([noun, all]) => {
		const keys = new Set((troubledByNoun.get(noun) ?? []).flatMap(({ key }) => (key === "" ? [] : [key])));
		const hasSeveral = keys.size > 1 || all.some(({ key }) => key !== "" && !keys.has(key));
		const isTelling = hasSeveral && keys.size <= keyRowsMax;
		const keyRows = (isTelling ? [...keys].sort() : []).map((key) => {
			const own = all.filter((unit) => unit.key === key);
			return rowOf(own, key, steps);
		});
		return [rowOf(all, null, steps), ...keyRows];
	});
	return { stepUs: steps.stepUs, rows };
}
