/** The oracles of the processes of a Unix shell. They read the workers' cores and drives, not the placer's records. */
import { copyHarmed, copyHeld } from "../../../../src/os/files/fact-names.ts";
import { blockProcessed, coreUsed, jobRecorded } from "../../../../src/os/jobs/fact-names.ts";
import { fileUsed, lineTyped, routeTaken } from "../../../../src/os/shell/fact-names.ts";
import { areSilent, arrived, bodyOf, canAnswer, facts, isSet, sent } from "./history.ts";
import { type Claims, isExactly, namesOf, numberOf, type Oracles, speaks, type Told } from "./oracle.ts";

const recentUs = 5_000_000;

const isPartOf = (part: string, block: string): boolean =>
	part.startsWith(block) && !/^\d/.test(part.slice(block.length));

function isBlockOf(told: Told, block: string, file: string): boolean {
	return facts(told, fileUsed).some(({ body }) => body.file?.path === file && block.startsWith(`${body.file.id}/`));
}

function holdersOf(told: Told, block: string): readonly string[] {
	const own = facts(told, copyHeld).filter(({ body }) => isPartOf(body.key, block));
	return [...new Map(own.map(({ node, body }) => [node, body]))].flatMap(([node, body]) =>
		"gone" in body ? [] : node,
	);
}

/** The blocks of a file that the cores of a machine work on. */
function blocksInWork(told: Told, node: string, file: string): readonly string[] {
	const cores = new Map(facts(told, coreUsed, node).map(({ body }) => [body.key, body]));
	const blocks = [...cores.values()].flatMap((core) => ("gone" in core ? [] : (core.block ?? [])));
	// A user's program reads whole files.
	const isStalled = sent(told, { name: "jobs.sync", from: node }).some((sync) => bodyOf(sync).activity === "stalled");
	const stored = isStalled ? facts(told, copyHeld).map(({ body }) => body.key.split("/", 2).join("/")) : [];
	return [...blocks, ...stored].filter((block) => isBlockOf(told, block, file));
}

const processOf = (told: Told, pid: string) =>
	facts(told, routeTaken).findLast(({ body }) => body.process?.pid === numberOf(pid));

function isUnfinished(told: Told, pid: string): Claims {
	const results = facts(told, lineTyped).filter(({ body, atUs }) => body.pid === numberOf(pid) && atUs < told.atUs);
	const hasEnded = results.some(({ body }) => body.isResult || !body.line.endsWith("&"));
	return { "that process has begun and not ended": processOf(told, pid) !== undefined && !hasEnded };
}

function wasAssigned(told: Told, pid: string, to: string): Claims {
	const { firstJob = 0, tasks = 0 } = processOf(told, pid)?.body.process ?? {};
	const laterIds = facts(told, jobRecorded, "laptop").flatMap(({ body }) =>
		body.task?.pid === numberOf(pid) && Number(body.id) >= firstJob ? Number(body.id) : [],
	);
	const isOwn = (id: number): boolean => (id >= firstJob && id < firstJob + tasks) || laterIds.includes(id);
	const ids = sent(told, { name: "jobs.new", to }).map((message) => Number(bodyOf(message).id));
	return { "one of its tasks was sent there": ids.some(isOwn) };
}

const reachesNameServer = (told: Told, from: string): boolean =>
	told.truth.nodesOf("store").some((to) => canAnswer(told, { from, to }));

export const oneComputerOracles: Oracles = {
	"shell.blockOutOfReach": {
		"NODE cannot read a block of TEXT: it is stored only on NODES, which (?:is|are) (?:down|paused|out of reach).": (
			told,
			node,
			file,
			list,
		) => ({
			...speaks(told, node),
			...areSilent(told, namesOf(list)),
			"they are the holders of its task's block": blocksInWork(told, node, file).some((block) =>
				isExactly(list, holdersOf(told, block)),
			),
		}),
		"NODE cannot read a block of TEXT: no copy of it is left.": (told, node, file) => ({
			...speaks(told, node),
			"no machine has its task's block": blocksInWork(told, node, file).some(
				(block) => holdersOf(told, block).length === 0,
			),
		}),
	},
	"shell.ownerSilent": {
		"Process NUMBER stands still: (?:it|one of its tasks) belongs to NODE, which (is down|is paused|reaches no name server).":
			(told, pid, owner, state) => ({
				...speaks(told, owner),
				...isUnfinished(told, pid),
				...wasAssigned(told, pid, owner),
				"it is cut off, if that is claimed": state.startsWith("is") || !reachesNameServer(told, owner),
			}),
	},
	"shell.noTakeover": {
		"NODE gives it to no other machine: takeovers are turned off.": (told, node) => ({
			...speaks(told, node),
			...isSet(told, "jobs", "takeOver", "off"),
		}),
	},
	"shell.seemsAlive": {
		"NODE does not replace NODE yet: its last heartbeat is recent.": (told, node, from) => ({
			...speaks(told, node),
			"a heartbeat has arrived": arrived(told, { name: "files.beat", from, sinceUs: told.atUs - recentUs }).length > 0,
		}),
	},
	"shell.noMachine": {
		"Process NUMBER stands still: the name servers reach no machine that could run it.": (told, pid) => ({
			...isUnfinished(told, pid),
			"no running machine is in their reach": told.truth
				.nodesOf("files-blocks")
				.every((node) => told.truth.statusOf(node, told.atUs) !== "up" || !reachesNameServer(told, node)),
		}),
	},
	"shell.corruptedInput": {
		"NODE works on wrong bytes: NODE's copy is corrupted, and no checksum of the block is compared.": (
			told,
			node,
			holder,
		) => ({
			...speaks(told, node),
			...isSet(told, "files-blocks", "checksums", "off"),
			"its result is for a block that was corrupted there": facts(told, blockProcessed, node).some(({ body }) =>
				facts(told, copyHarmed, holder).some((harm) => isPartOf(harm.body.key, body.block)),
			),
		}),
	},
};
