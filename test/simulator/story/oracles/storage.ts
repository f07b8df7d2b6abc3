/** The oracles of the file system, the drives, the jobs and the shell's files. */
import { stripesFound, stripesLost, stripesPlaced } from "../../../../src/os/drives/fact-names.ts";
import {
	blockStated,
	changeEnded,
	copyHarmed,
	copyHeld,
	openingBegun,
	openingEnded,
} from "../../../../src/os/files/fact-names.ts";
import { readWorkerConfig } from "../../../../src/os/jobs/config.ts";
import { effectApplied, jobRecorded, jobTakenOver } from "../../../../src/os/jobs/fact-names.ts";
import { lineTyped } from "../../../../src/os/shell/fact-names.ts";
import { areSilent, canAnswer, drawn, facts, hasCrashed, isSet, isUp, settingOf } from "./history.ts";
import {
	type Claims,
	counts,
	isAmong,
	isDuration,
	namesOf,
	numberOf,
	type Oracles,
	speaks,
	type Told,
} from "./oracle.ts";

function opens(told: Told, node: string, file: string, outcomes: readonly (string | undefined)[]): Claims {
	const ends = told.truth.facts(openingEnded, Number.POSITIVE_INFINITY).filter((end) => end.node === node);
	const calls = facts(told, openingBegun, node).filter(({ body }) => file === "file" || body.path === file);
	return {
		...speaks(told, node),
		[`it opens that file, with the outcome ${outcomes[0]}`]: calls.some(({ body }) =>
			outcomes.includes(ends.find((end) => end.body.call === body.call)?.body.outcome),
		),
	};
}

const savedBlocksOf = (told: Told) => facts(told, changeEnded).flatMap(({ body }) => body.blocks);

/** For each saved block, the machines that have one of its parts by their own account. */
function holdersByBlock(told: Told): readonly (readonly string[])[] {
	const latest = new Map(facts(told, copyHeld).map((fact) => [`${fact.node} ${fact.body.key}`, fact]));
	const held = [...latest.values()].filter(({ body }) => !("gone" in body));
	return savedBlocksOf(told).map(({ copies }) =>
		held.filter(({ body }) => copies.some(([, part]) => part === body.key)).map(({ node }) => node),
	);
}

const healthOf = (told: Told) =>
	[...new Map(facts(told, blockStated).map(({ body }) => [body.key, body])).values()].flatMap((block) =>
		"gone" in block ? [] : block,
	);

/** A client can read a block's new record before the steward publishes the new count, in its next round. */
function lostBlocksOf(told: Told) {
	const later = told.truth.facts(blockStated, Number.POSITIVE_INFINITY).filter(({ atUs }) => atUs > told.atUs);
	return healthOf(told)
		.filter(({ state }) => state === "lost")
		.flatMap((block) => {
			const next = later.find(({ body }) => body.key === block.key)?.body;
			return next === undefined || "gone" in next || next.state !== "lost" ? [block] : [block, next];
		});
}

const lostStripesOf = (told: Told): number =>
	[...facts(told, stripesLost), ...facts(told, stripesFound)].sort((a, b) => a.index - b.index).at(-1)?.body.total ?? 0;

const jobOf = (told: Told, id: string) => facts(told, jobRecorded).findLast(({ body }) => body.id === id)?.body;

const owns = (told: Told, id: string, owner: string): Claims => ({
	...speaks(told, owner),
	"it owns that unfinished job": jobOf(told, id)?.owner === owner && jobOf(told, id)?.state === "running",
});

const repeatsStep = (told: Told, step: string): Claims => ({
	"that step has a second effect": facts(told, effectApplied)
		.flatMap(({ body }) => (body.step === numberOf(step) ? body.job : []))
		.some((job, at, jobs) => jobs.indexOf(job) < at),
});

const workerOf = ({ truth, node }: Told) => readWorkerConfig(truth.settingsOf(node, "jobs"));

export const storageOracles: Oracles = {
	"files.lost": {
		"NODE cannot open TEXT: a block (?:has no replica left|needs NUMBER shards and has NUMBER).": (
			told,
			node,
			file,
			needed,
			left,
		) => ({
			...opens(told, node, file, ["lost"]),
			"the steward counts such a block": lostBlocksOf(told).some(
				(block) => block.needed === numberOf(needed || "1") && block.shards === numberOf(left || "0"),
			),
		}),
	},
	"files.outOfReach": {
		"NODE cannot open TEXT: a block is stored only on NODES, which (?:is|are) (?:down|paused|out of reach).": (
			told,
			node,
			file,
			list,
		) => {
			const fitting = holdersByBlock(told).filter((holders) => isAmong(list, holders));
			return {
				...opens(told, node, file, ["unavailable", "lost", undefined]),
				...areSilent(told, namesOf(list)),
				"they have a block that no reachable machine has": fitting.some((holders) =>
					holders.every((to) => !canAnswer(told, { from: node, to })),
				),
			};
		},
		"NODE cannot open TEXT: a block needs NUMBER shards, and only NUMBER can be reached.": (
			told,
			node,
			file,
			needed,
			reached,
		) => ({
			...opens(told, node, file, ["unavailable", "lost", undefined]),
			"a block has so few": holdersByBlock(told).some(
				(holders, at) =>
					savedBlocksOf(told)[at]?.needed === numberOf(needed) &&
					holders.filter((to) => canAnswer(told, { from: node, to })).length === numberOf(reached),
			),
		}),
	},
	"files.corrupted": {
		"NODE gets wrong bytes: NODE's replica is corrupted, and no checksum of the block is compared.": (
			told,
			node,
			holder,
		) => ({
			...speaks(told, node),
			"it read from there": drawn(told, { name: "files.read", from: node, to: holder }).length > 0,
			"a replica there was corrupted": facts(told, copyHarmed, holder).length > 0,
		}),
	},
	"files.lostInCrash": {
		"NODE has lost a replica: it crashed before it had synced it.": (told, node) => ({
			...speaks(told, node),
			"it crashed after an unsynced write": facts(told, copyHeld, node).some(
				({ atUs, body }) => "isSynced" in body && !body.isSynced && hasCrashed(told, node, atUs),
			),
		}),
	},
	"files.notSynced": {
		"NODE confirms too early: it has not synced the replica to its drive.": (told, node) => ({
			...speaks(told, node),
			"it has an unsynced replica": facts(told, copyHeld, node).some(
				({ atUs, body }) => atUs >= told.fromUs && "isSynced" in body && !body.isSynced,
			),
		}),
	},
	"files.thin": {
		"TEXT lacks replicas: a block has NUMBER of NUMBER(, and repairs are turned off)?.": (
			told,
			file,
			standing,
			wanted,
			isOff,
		) => ({
			"the steward counts such a block": healthOf(told).some(
				(block) => block.path === file && block.standing === numberOf(standing) && block.wanted === numberOf(wanted),
			),
			...(isOff !== "" && isSet(told, "files-steward", "repairs", "off")),
		}),
	},
	"drives.lost": {
		"NODE counts NUMBER stripes? as lost: (?:it knows of no replica that is left|it knows of too few shards, and needs NUMBER).":
			(told, node, total, needed) => ({
				...speaks(told, node),
				...counts("the number of lost stripes", total, lostStripesOf(told)),
				...counts("the number of needed units", needed || "1", facts(told, stripesPlaced).at(-1)?.body.needed ?? 0),
			}),
	},
	"jobs.noFence": {
		"Step NUMBER takes effect twice: NODE writes without checking that the job is unchanged.": (told, step, node) => ({
			...speaks(told, node),
			...repeatsStep(told, step),
			...isSet(told, "jobs", "fencing", "off"),
		}),
	},
	"jobs.twoWrites": {
		"Step NUMBER takes effect twice: its effect is written before the step is recorded as done.": (told, step) => ({
			...repeatsStep(told, step),
			...isSet(told, "jobs", "atomicEffects", "off"),
		}),
	},
	"jobs.noTakeover": {
		"NODE does not take over: takeovers are turned off.": (told, node) => ({
			...speaks(told, node),
			"they are off": !workerOf(told).takeOver,
		}),
	},
	"jobs.awaitsSilence": {
		"NODE does not take over yet: it waits until NODE's heartbeats have been missing for DURATION.": (
			told,
			node,
			owner,
			silence,
		) => ({
			...speaks(told, node),
			"it runs, and may take over": isUp(told, node) && workerOf(told).takeOver,
			[`it waits for ${workerOf(told).silenceUs} µs`]: isDuration(silence, workerOf(told).silenceUs),
			"that node still owns a job": facts(told, jobRecorded).some(({ body }) => jobOf(told, body.id)?.owner === owner),
		}),
	},
	"jobs.ownerStopped": {
		"Job TEXT stands still: it belongs to NODE, which is (?:down|paused).": owns,
	},
	"jobs.ownerCutOff": {
		"Job TEXT stands still: NODE cannot reach the database to record a step.": (told, id, owner) => ({
			...owns(told, id, owner),
			"no server of the database can answer it": told.truth
				.nodesOf("store")
				.every((to) => !canAnswer(told, { from: owner, to })),
		}),
	},
	"jobs.forgotten": {
		"Job TEXT stands still: NODE lost it in a crash, and takeovers are turned off.": (told, id, owner) => ({
			...owns(told, id, owner),
			"it crashed, and takeovers are off": hasCrashed(told, owner) && !workerOf(told).takeOver,
		}),
	},
	"jobs.awaitsCheckpoint": {
		"Job TEXT stands still: NODE waits until its checkpoint is (saved|loaded).": (told, id, worker, verb) => {
			const name = verb === "saved" ? "files.save" : "files.open";
			const spans = (kind: "spanStarted" | "spanFinished") =>
				told.truth.events(kind).filter(({ node, fields }) => node === worker && fields.name === name);
			const start = spans("spanStarted").findLast(({ atUs }) => atUs <= told.atUs);
			const end = spans("spanFinished").find(({ fields }) => fields.spanSequence === start?.fields.spanSequence);
			return {
				...speaks(told, worker),
				"it has worked on that job": facts(told, jobRecorded, worker).some(({ body }) => body.id === id),
				"it runs, and that is under way": isUp(told, worker) && !!start && (end?.atUs ?? Infinity) > told.atUs,
			};
		},
	},
	"jobs.recomputes": {
		"NODE has to repeat steps: it continues job TEXT (?:without a checkpoint|from the checkpoint after step NUMBER).": (
			told,
			owner,
			id,
			step,
		) => {
			const takeover = facts(told, jobTakenOver).findLast(({ body }) => body.key.startsWith(`${id}.`))?.body;
			return {
				...owns(told, id, owner),
				...counts("the step of the takeover", step || "0", takeover?.to === owner ? takeover.step : -1),
				"more steps are done": (jobOf(told, id)?.done ?? 0) > numberOf(step || "0"),
			};
		},
	},
	"shell.fileGone": {
		"NODE has no TEXT: (it does not sync its disk, and it has crashed since|yet the save was confirmed).": (
			told,
			node,
			file,
			why,
		) => {
			const isSave = (line: string): boolean => line.startsWith("save ") && line.split(" ").includes(file);
			const save = facts(told, lineTyped).findLast(({ body }) => isSave(body.line) && body.ok && body.answer !== null);
			return {
				...speaks(told, node),
				"the save was confirmed": save !== undefined,
				[why]:
					why.startsWith("yet") ||
					(settingOf(told, node, "store", "sync") === "off" && hasCrashed(told, node, save?.atUs)),
			};
		},
	},
};
