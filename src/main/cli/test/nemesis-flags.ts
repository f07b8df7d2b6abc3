/** The options `--nemesis` and `--nemesis-interval` of `quorate test`. */
import { QuorateError } from "../../../shared/errors.ts";
import type { FaultKind } from "../../../shared/search/fault-kinds.ts";
import { searchLimits } from "../../../shared/search/search-spec.ts";
import { suggestionHint } from "../../../shared/text/nearest.ts";
import { usPerSecond } from "../../../shared/units.ts";
import type { WorkloadOptions } from "../../maelstrom/workload-lab.ts";
import { hourUs, parseTime } from "./flag-numbers.ts";

export interface NemesisFlags {
	readonly nemesis?: string;
	readonly nemesisInterval?: string;
}

/** By Jepsen's names. */
const kindOfNemesis: ReadonlyMap<string, FaultKind> = new Map([
	["partition", "partition"],
	["kill", "crash"],
	["pause", "pause"],
]);
export const nemesisNames: readonly string[] = [...kindOfNemesis.keys()];

const intervalUsDefault = 10 * usPerSecond;

/** The order of the list does not change the faults. */
function parseKinds(list: string): readonly FaultKind[] {
	const names = list.split(",").map((name) => name.trim());
	const unknown = names.find((name) => !kindOfNemesis.has(name));
	if (unknown !== undefined) {
		const hint = unknown === "crash" ? "; did you mean kill?" : suggestionHint(unknown, nemesisNames);
		throw new QuorateError("usage", `Unknown nemesis: "${unknown}"${hint}`, {
			advice: `Use ${nemesisNames.join(", ")}, or several with commas. For other faults use --at, such as --at "6s cut n0 n1 for 2s".`,
		});
	}
	return [...kindOfNemesis].flatMap(([name, kind]) => (names.includes(name) ? [kind] : []));
}

/** True if the nemesis stops nodes, so that some requests cannot succeed. @throws QuorateError `usage` */
export const stopsNodes = ({ nemesis }: NemesisFlags): boolean =>
	nemesis !== undefined && parseKinds(nemesis).some((kind) => kind !== "partition");

/** @throws QuorateError `usage` */
export function parseNemesis(
	flags: NemesisFlags,
	{ nodes, timeLimitUs, ratePerSecond }: Pick<WorkloadOptions, "nodes" | "timeLimitUs" | "ratePerSecond">,
): WorkloadOptions["nemesis"] {
	const { nemesis, nemesisInterval } = flags;
	if (nemesis === undefined) {
		if (nemesisInterval !== undefined) throw new QuorateError("usage", "--nemesis-interval needs --nemesis");
		return null;
	}
	const kinds = parseKinds(nemesis);
	const hasPartitions = kinds.includes("partition");
	if (hasPartitions && nodes.length < 2) throw new QuorateError("usage", "--nemesis partition needs at least 2 nodes");
	if (ratePerSecond === 0)
		throw new QuorateError("usage", `--nemesis ${nemesis} needs requests during its faults, but --rate is 0`);
	// A run has a limited number of faults, and they must last until the time limit.
	const faultsMax = hasPartitions && stopsNodes(flags) ? searchLimits.faults / 2 : searchLimits.faults;
	const minUs = Math.max(1_000, 1_000 * Math.ceil(timeLimitUs / faultsMax / 1_000));
	const intervalUs =
		nemesisInterval === undefined
			? Math.max(minUs, intervalUsDefault)
			: parseTime("--nemesis-interval", nemesisInterval, { unit: "seconds", minUs, maxUs: hourUs });
	return { kinds, intervalUs };
}
