/** UI strings for the file system view. */

import { pluralise } from "../../../shared/plural.ts";
import { formatThousands } from "../../../shared/units.ts";

export const filesStrings = {
	title: "Files",
	description: "Each square is a replica of a block, on the drive that stores it.",
	mapTitle: "Regions, nodes and drives",
	files: "Files and their blocks",
	noFiles: "No files yet",
	driveHint: (index: number, usedRatio: number) => `drive ${index}, ${Math.round(usedRatio * 100)}% full`,
	driveFailed: (index: number) => `drive ${index} has failed, its data cannot be read`,
	failed: "failed",
	legend: { replica: "file A, block 1", incoming: "being copied" },
	more: (count: number) => `${count} more`,
	undetectedLosses: (count: number) => `${pluralise(count, "replica")} missing, not detected yet`,
	empty: "empty",
	allReplicated: (count: number) => `${pluralise(count, "block")}, all replicas available`,
	underReplicated: (count: number) => `${pluralise(count, "block")} with missing replicas`,
	lost: (count: number) => `${pluralise(count, "block")} lost`,
	transferCount: (count: number) => `${pluralise(count, "replica")} being copied`,
	transfer: (path: string, label: string, from: string, to: string) =>
		`${path || "unknown file"}, block ${label}: ${from} to ${to}`,
	incoming: (label: string, from: string) => `→ ${label} from ${from}`,
	replicaLabel: (path: string, label: string, isCorrupted: boolean) =>
		`${path || "unknown file"}, block ${label}${isCorrupted ? ", corrupted, not detected yet" : ""}`,
	availability: (available: number, target: number) => `${available} of ${target}`,
	block: (number: number, available: number, target: number) =>
		`Block ${number}: ${available} of ${pluralise(target, "replica")} available`,
	blockLost: (number: number) => `Block ${number} is lost`,
} as const;

/** The labels of nodes on the run screen, and the conclusion for the status sentence. */
export const filesCaptionStrings = {
	replicas: (count: number) => pluralise(count, "replica"),
	copying: (count: number) => `copies ${pluralise(count, "replica")}`,
	corrupted: (count: number) => `${formatThousands(count)} corrupted`,
} as const;
