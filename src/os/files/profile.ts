/** The words, measures and recipes of this folder's services. Data only: the window loads it. */
import type { ServiceProfiles } from "../../shared/service/profile.ts";
import { holds, noErrors, type ReadyPart } from "../../shared/service/recipe.ts";

const fileSystem: ReadyPart = {
	id: "file-system",
	rank: 4,
	title: "Replicated file system",
	summary: "Block servers keep three replicas of every file. Stewards store the names and restore missing replicas.",
	keywords: ["distributed file system", "GFS", "HDFS", "name node", "data node", "storage", "replication"],
	members: [
		{
			stem: "steward",
			count: 3,
			role: "names",
			services: [{ service: "files-steward" }, { service: "store" }],
			isShared: true,
		},
		// Two such nodes would save the same files, and one of two concurrent saves fails.
		{
			stem: "users",
			role: "client",
			services: [{ service: "files-user", config: { saveRatio: 0.6, patience: "5s" } }],
			isShared: true,
		},
		{ stem: "blocks", count: 4, role: "drives", services: [{ service: "files-blocks", config: { rack: "rack-{n}" } }] },
	],
	main: "blocks",
	hub: "network",
	joinNote: "A lab has one file system. The new block servers joined it.",
	checks: [
		holds("no-file-lost", "files.noneLost"),
		holds("right-bytes", "files.rightBytes"),
		noErrors("saved", "files.save"),
		// Reads of files that do not exist yet are errors, which `errors` and `answered` would count.
		{ id: "opens-in-time", expression: "p100 of files.open <= 3s" },
	],
};

export const profiles = {
	"files-blocks": {
		title: "Block server",
		category: "storage",
		workloadSettings: ["rot", "work"],
		keywords: ["data node", "chunk server", "GFS", "HDFS", "file system"],
		summary:
			"Stores blocks of files on the drives of its node, with checksums, and forwards written data to the next node.",
		measures: {},
		recipe: fileSystem,
		traffic: { calls: [{ service: "files-steward" }], routineNames: ["files.beat"] },
		readsTimeOfDay: false,
		view: "files",
	},
	"files-steward": {
		title: "File system steward",
		category: "storage",
		keywords: ["name node", "master", "metadata", "GFS", "HDFS", "re-replication", "erasure coding"],
		summary: "Makes sure that every block of every file has its copies. It has copies made, moved and removed.",
		measures: {
			measurements: [
				{ name: "files.missingCopies", noun: "number of missing replicas" },
				{ name: "files.lostBlocks", noun: "number of lost blocks" },
			],
			milestones: [
				{
					name: "files.health with state=whole",
					occurrence: "last",
					noun: "the last block that gets all its replicas",
				},
			],
		},
		violations: {
			"files.noneLost": "a block of a saved file was lost",
			"files.acknowledgedStands": "a save was acknowledged before enough copies were on disk",
			"files.rightBytes": "a client opened a file and received the wrong bytes",
			"files.namesHold": "a client opened a file and did not get its latest version",
		},
		recipe: fileSystem,
		traffic: { calls: [{ service: "store" }] },
		readsTimeOfDay: false,
		view: null,
	},
	"files-user": {
		title: "File system users",
		category: "storage",
		workloadSettings: "all",
		keywords: ["client", "workload", "GFS", "HDFS"],
		summary: "Simulates users who save, open and delete files.",
		measures: {
			spans: [
				{ name: "files.save", one: "file save", many: "file saves", canFail: true, isRequest: false },
				{
					name: "files.open",
					one: "file read",
					many: "file reads",
					canFail: true,
					isErrorOrdinary: true,
					isRequest: false,
				},
			],
		},
		recipe: fileSystem,
		traffic: { calls: [{ service: "store" }, { service: "files-blocks" }] },
		view: null,
	},
} satisfies ServiceProfiles;
