/** The specification of a sweep as the user types it, and its grid: the numbered runs that it consists of. Pure. */
import { canonicalJson } from "../encoding/canonical-json.ts";
import { commandText, type Infer, list, text, timeUs, z } from "../encoding/schema.ts";
import { QuorateError } from "../errors.ts";
import type { ParameterDescription } from "../lab/describe.ts";
import { overrideValues, type ParameterValue } from "../lab/parameters.ts";
import { suggestionHint } from "../text/nearest.ts";
import { formatThousands } from "../units.ts";
import { question } from "./question.ts";
import { parseValueList, type ValueList } from "./value-list.ts";

/**
 * Each combination is compiled before the first run and has a line in the summary, so their limit is lower than that of
 * runs.
 */
export const sweepLimits = { runs: 1_000_000, combinations: 10_000, measures: 32 } as const;

export const sweepSpec = z.strictObject({
	/** Empty for the base lab. */
	variant: text(200),
	firstSeed: z.int().min(0),
	/** Number of consecutive seeds for each combination. */
	seeds: z.int().min(1),
	/** `values` is a value list: `3..9`, `round-robin,power-of-two`. */
	settings: list(z.strictObject({ name: text(200), values: text(100_000) }), 200),
	/** Commands added to the scenario. */
	story: list(commandText, 10_000),
	untilUs: timeUs.nullable(),
	exploreRaces: z.boolean(),
	/** Value expressions of the check language: `p99 of visit`. */
	measures: list(text(1_000), sweepLimits.measures),
	/** Makes it a measurement, which has its own axis, scenario and measures. Each setting then has one value. */
	question: question.optional(),
});
export type SweepSpec = Infer<typeof sweepSpec>;

/** Whether two sweeps have the same runs for the seeds that both have. */
export const differsOnlyInSeeds = (first: SweepSpec, second: SweepSpec): boolean =>
	canonicalJson({ ...first, seeds: second.seeds }) === canonicalJson(second);

export const sweepGrid = z.strictObject({
	/** The set parameters, with canonical values as `--set` accepts them. The last axis varies fastest. */
	axes: z.array(z.strictObject({ name: z.string(), values: z.array(z.string()).min(1) })),
	firstSeed: z.int().min(0),
	seeds: z.int().min(1),
});
export type SweepGrid = Infer<typeof sweepGrid>;

/** Parameter values by name. */
export type Combination = { readonly [name: string]: string };

type GridInput = Pick<SweepSpec, "settings" | "firstSeed" | "seeds">;

function parseSettings(
	{ settings }: GridInput,
	parameters: readonly ParameterDescription[],
): readonly (readonly [ParameterDescription, ValueList])[] {
	const names = parameters.map(({ name }) => name);
	return settings.map(({ name, values }, position) => {
		const parameter = parameters.find((candidate) => candidate.name === name);
		if (parameter === undefined)
			throw new QuorateError("usage", `unknown parameter: ${name}${suggestionHint(name, names)}`);
		if (settings.findIndex((other) => other.name === name) < position)
			throw new QuorateError("usage", `${name} is set twice`, {
				advice: "Give all its values at once, with commas between them.",
			});
		return [parameter, parseValueList(parameter, values)];
	});
}

function requireWithinLimits(combinations: bigint, { firstSeed, seeds }: GridInput): void {
	const format = (count: bigint): string => String(count).replace(/\B(?=(\d{3})+$)/g, ",");
	const runs = combinations * BigInt(seeds);
	const size = `This sweep has ${format(runs)} runs (combinations: ${format(combinations)}, seeds: ${formatThousands(seeds)})`;
	if (runs > sweepLimits.runs)
		throw new QuorateError("usage", `${size}; the limit is ${formatThousands(sweepLimits.runs)} runs`, {
			advice: "Use fewer seeds or values.",
		});
	if (combinations > sweepLimits.combinations)
		throw new QuorateError("usage", `${size}; the limit is ${formatThousands(sweepLimits.combinations)} combinations`, {
			advice: "Use fewer values.",
		});
	if (firstSeed > Number.MAX_SAFE_INTEGER - (seeds - 1))
		throw new QuorateError("usage", `The last seed is above ${Number.MAX_SAFE_INTEGER}`);
}

function canonicalValues(parameter: ParameterDescription, texts: readonly string[]): readonly string[] {
	const distinct = new Set<string>();
	for (const input of texts) {
		const values = new Map<string, ParameterValue>();
		overrideValues([{ value: parameter, path: [] }], values, { [parameter.name]: input });
		const value = String(values.get(parameter.name));
		if (distinct.has(value)) throw new QuorateError("usage", `${parameter.name} has the value ${value} twice`);
		distinct.add(value);
	}
	return [...distinct];
}

/**
 * Expands and validates the values. The size is checked first, so the cost is bounded for any input.
 * @throws QuorateError `usage` for an unknown parameter, an invalid value, or a sweep beyond `sweepLimits`
 */
export function resolveGrid(spec: GridInput, parameters: readonly ParameterDescription[]): SweepGrid {
	const settings = parseSettings(spec, parameters);
	const combinations = settings.reduce((product, [, { count }]) => product * count, 1n);
	requireWithinLimits(combinations, spec);
	const axes = settings.map(([parameter, values]) => ({
		name: parameter.name,
		values: canonicalValues(parameter, values.expand()),
	}));
	return { axes, firstSeed: spec.firstSeed, seeds: spec.seeds };
}

export const combinationCount = ({ axes }: SweepGrid): number =>
	axes.reduce((product, { values }) => product * values.length, 1);

export const runCount = (grid: SweepGrid): number => combinationCount(grid) * grid.seeds;

export function combinationAt({ axes }: SweepGrid, combination: number): Combination {
	let stride = axes.reduce((product, { values }) => product * values.length, 1);
	return Object.fromEntries(
		axes.map(({ name, values }) => {
			stride /= values.length;
			return [name, values[Math.floor(combination / stride) % values.length] as string];
		}),
	);
}

/** Runs are numbered by combination, then by seed. Every combination uses the same seeds. */
export function runAt(
	{ firstSeed, seeds }: SweepGrid,
	index: number,
): { readonly combination: number; readonly seed: number } {
	return { combination: Math.floor(index / seeds), seed: firstSeed + (index % seeds) };
}

/** `servers=3 algorithm=random`, without the parameters that are the same in all runs. */
export function combinationLabel(grid: SweepGrid, combination: number): string {
	const values = combinationAt(grid, combination);
	return grid.axes.flatMap((axis) => (axis.values.length > 1 ? `${axis.name}=${values[axis.name]}` : [])).join(" ");
}
