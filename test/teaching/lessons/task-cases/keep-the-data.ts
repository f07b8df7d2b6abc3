/** Attempts at the tasks of the chapter "Keep the data". */
import { type Inputs, laptopCommand, type TaskCases, waits } from "./task-case.ts";

const openPhoto = laptopCommand("open photo.jpg");
const destroyRegion = (region: string): string => `crash ${region}-*; wipe ${region}-*; restart ${region}-*`;
const burnRegion = (region: string): string => `crash @${region}; wipe @${region}`;
const destroyRacks = (...racks: string[]): Inputs => [
	...racks.map((rack) => `crash ${rack}-*; wipe ${rack}-*`),
	"wait",
];

export const keepTheData: TaskCases = {
	"copies-in-three-regions": {
		"wait:1": {
			solutions: [
				["texas", "tokyo"].map(destroyRegion),
				["ireland", "tokyo"].map(destroyRegion),
				["texas", "ireland"].map(burnRegion),
				[destroyRegion("texas"), openPhoto, "wait", destroyRegion("ireland")],
			],
			mistakes: [["texas", "texas"].map(destroyRegion), [openPhoto]],
		},
		"wait:2": {
			solutions: [[openPhoto], ["crash ireland-*", "restart ireland-*", openPhoto]],
			mistakes: [["crash ireland-*", openPhoto], [destroyRegion("texas")]],
			deadEnds: [[destroyRegion("ireland")], [burnRegion("ireland")]],
		},
		race: {
			solutions: [
				[...["texas", "ireland", "tokyo"].map(destroyRegion), openPhoto, "wait"],
				[...["tokyo", "texas", "ireland"].map(destroyRegion), "wait", openPhoto, "wait"],
			],
			mistakes: [
				[...["texas", "ireland"].map(destroyRegion), openPhoto, "wait"],
				[...["texas", "ireland", "tokyo"].flatMap((region) => [destroyRegion(region), ...waits(2)]), openPhoto, "wait"],
			],
		},
	},
	"files-on-cheap-drives": {
		racks: {
			solutions: [destroyRacks("texas-a", "ireland-a", "tokyo-a"), destroyRacks("tokyo-b", "kenya-a", "ireland-a")],
			mistakes: [destroyRacks("texas-a", "texas-b")],
			lateSolutionSkipReason: "costly",
		},
	},
	"stateless-servers": {
		lost: { solutions: [["event 1909"], ["event 2026"]], mistakes: [["event 1908"], ["node web-2"]] },
		database: {
			solutions: [
				["crash db-1", "crash db-2"],
				["crash db-3", "crash db-1"],
				["crash db-2", "crash db-3"],
			],
			mistakes: [
				["crash db-1", "wait"],
				["crash db-2", "wait"],
				["crash db-3", "wait"],
				["crash web-1", "crash web-2", "crash web-3"],
			],
			deadEnds: [["crash db-1", ...waits(6)]],
			lateSolutionSkipReason: "expires",
		},
	},
};
