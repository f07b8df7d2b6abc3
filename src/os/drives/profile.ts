/** The words, measures and recipe of `drives` and `drives-coordinator`. Data only: the window loads it. */
import type { ServiceProfiles } from "../../shared/service/profile.ts";
import { holds, type Recipe, singleNode } from "../../shared/service/recipe.ts";

const recipe: Recipe = {
	members: [
		{ ...singleNode("coordinator", "coordinator", "drives-coordinator"), isShared: true },
		{
			...singleNode("shelf", "storage", "drives", { coordinator: "<coordinator>" }),
			count: 4,
			hardware: { disk: { drives: 4 } },
		},
	],
	main: "shelf",
	checks: [holds("no-data-lost", "drives.noDataLost")],
};

export const profiles = {
	drives: {
		title: "Drive shelf",
		category: "storage",
		workloadSettings: ["unitGigabytes", "megabytesPerByte"],
		keywords: ["disks", "RAID", "durability"],
		summary:
			"A node with many drives that store units of data. It reports failed drives and restores units when the coordinator asks for them.",
		measures: {},
		recipe,
		serverSetting: { key: "coordinator", services: ["drives-coordinator"] },
		traffic: { routineNames: ["drives.heartbeat"] },
		readsTimeOfDay: false,
		view: null,
	},
	"drives-coordinator": {
		title: "Drive coordinator",
		category: "storage",
		workloadSettings: ["unitsPerDrive", "sample"],
		keywords: ["disks", "copysets", "placement", "durability", "repair"],
		summary: "Places data on many drives. When a drive fails, it has the lost units restored on other drives.",
		measures: {
			measurements: [
				{ name: "drives.missing", noun: "number of incomplete stripes" },
				{ name: "drives.lost", noun: "number of lost stripes" },
				{ name: "drives.healedAfterHours", noun: "repair time (hours)" },
			],
		},
		violations: {
			"drives.noDataLost": { one: "a stripe of data was lost", many: "stripes of data were lost" },
		},
		recipe,
		traffic: { calls: [{ service: "drives" }] },
		view: "drives",
	},
} satisfies ServiceProfiles;
