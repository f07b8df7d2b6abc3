/** The commands about the disk and the machines: df, nodes, whereis. Pure. */
import { required } from "../../../../shared/errors.ts";
import { pluraliseUngrouped } from "../../../../shared/plural.ts";
import type { PlacedBlock } from "../../../files/contract.ts";
import type { UnixCommand } from "../call.ts";
import { formatTable } from "./columns.ts";
import { machinesOf } from "./processes.ts";
import { formatSize } from "./sizes.ts";

export const df: UnixCommand = {
	word: "df",
	usage: "",
	means: "Shows the size of the disk, and how much of it your files use.",
	options: { h: "with sizes such as 16MB, as always" },
	run: ({ system }) =>
		system.report(function* (cluster) {
			const { sizeBytes, usedBytes, freeBytes, fullCount, isFreeing } = yield* cluster.space();
			// Without its unit, a few used bytes would read as megabytes beside the other two sizes.
			const sizes = [sizeBytes, usedBytes, freeBytes].map((bytes) => `${formatSize(bytes)}B`);
			return [
				formatTable([["Size", "Used", "Free"], sizes], "rrr"),
				fullCount === 0
					? ""
					: `${pluraliseUngrouped(fullCount, "machine has a full disk", "machines have full disks")}.\n`,
				isFreeing ? "The space of removed files becomes free a little later.\n" : "",
			].join("");
		}),
};

export const nodes: UnixCommand = {
	word: "nodes",
	usage: "",
	means: "Lists the machines of which this computer consists.",
	run: ({ system }) =>
		system.report(function* (cluster) {
			const machines = yield* cluster.machines();
			const { jobs, cores } = yield* cluster.load();
			const busy = Map.groupBy(machinesOf(jobs, cores), (name) => name);
			const rows = machines.map(({ name, state, cores: coreCount = 0 }) =>
				state === "silent"
					? [name, "-", "-", "off or not answering"]
					: [name, String(coreCount), String(busy.get(name)?.length ?? 0), "up"],
			);
			return formatTable([["MACHINE", "CORES", "BUSY", "STATE"], ...rows], "lrrl");
		}),
};

function describePlaces({ places }: PlacedBlock): string {
	const names = places.map(({ machine, state }) => (state === "silent" ? `${machine} (no answer)` : machine));
	return names.length === 0 ? "no copy is left" : names.sort().join(", ");
}

export const whereis: UnixCommand = {
	word: "whereis",
	usage: "FILE",
	means: "Shows which machines have the copies of a file's blocks.",
	argumentsMin: 1,
	argumentsMax: 1,
	*run(call) {
		const { name, path } = required((yield* call.locateFiles(call.args))[0], "the file of whereis");
		return yield* call.system.report(function* (cluster) {
			const { blocks } = yield* cluster.whereis(path);
			if (blocks.length === 0) return `${name} is empty, so it has no blocks\n`;
			const rows = blocks.map((block, index) => [String(index + 1), describePlaces(block)]);
			return `${name} has ${pluraliseUngrouped(blocks.length, "block")}\n${formatTable([["BLOCK", "COPIES ON"], ...rows])}`;
		});
	},
};
