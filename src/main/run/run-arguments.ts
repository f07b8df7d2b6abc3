/** The arguments of `quorate` that repeat a run. */
import type { LabOverrides } from "../../shared/lab/compile.ts";
import { formatDurationUs } from "../../shared/units.ts";

export interface RunToRepeat {
	/** Name or path. */
	readonly lab: string;
	readonly seed: number;
	/** The value of `--library`, if one was given. */
	readonly library?: string | null | undefined;
	readonly overrides: LabOverrides;
	/** The values of `--attach`. */
	readonly attach?: readonly string[] | undefined;
}

export function runArguments({ lab, seed, library = null, overrides, attach = [] }: RunToRepeat): readonly string[] {
	const { variant = "", parameters = {}, untilUs, story = [], invariants = [] } = overrides;
	return [
		...["run", lab, "--seed", String(seed)],
		...(library === null ? [] : ["--library", library]),
		...(overrides.freePlay === true ? ["--free-play"] : []),
		...(variant === "" ? [] : ["--variant", variant]),
		...(untilUs === undefined ? [] : ["--until", formatDurationUs(untilUs)]),
		...Object.entries(parameters).flatMap(([name, value]) => ["--set", `${name}=${value}`]),
		...(overrides.withoutScenario === true ? ["--no-scenario"] : []),
		...invariants.flatMap((name) => ["--invariant", name]),
		...attach.flatMap((path) => ["--attach", path]),
		...story.flatMap((line) => ["--at", line]),
		...(overrides.exploreRaces === true ? ["--explore-races"] : []),
	];
}
