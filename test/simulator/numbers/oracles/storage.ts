/** Files, jobs, queues, drives and the shell. */
import { entryAppended } from "../../../../src/os/database/fact-names.ts";
import { blockStated, changeBegun, copyHarmed, copyHeld } from "../../../../src/os/files/fact-names.ts";
import { jobRecorded, jobTakenOver } from "../../../../src/os/jobs/fact-names.ts";
import { queueChanged } from "../../../../src/os/queue/fact-names.ts";
import { lineTyped } from "../../../../src/os/shell/fact-names.ts";
import type { Memory } from "../observed-lab.ts";
import { inMemory, type OraclesByPlace, type Question, wasRecently } from "../oracle.ts";
import { rangeOf, sizeOf, sumOf, type Truth } from "../truth.ts";

/** Such as `20-1/00/0`: a save, its block from 0, and a shard. */
const partsOf = ({ copies = [] }: Memory): readonly string[] =>
	(copies as readonly Memory[]).map(({ part }) => String(part));

/** A store that does not sync can forget files in a crash. Once a steward has listed some since, only that list counts. */
function blockFacts(truth: Truth) {
	const all = truth.facts(blockStated);
	const canForget = truth.running("store").some((name) => truth.setting(name, "store", "sync") === "off");
	const remembered = truth.remembered(all);
	return canForget && remembered.length > 0 ? remembered : all;
}

/** The blocks that the steward lists, without those of the files that a later save has replaced. */
function listedBlocks(truth: Truth) {
	const latest = new Map(blockFacts(truth).map(({ body }) => [body.key, body]));
	const listed = [...latest.values()].flatMap((body) => ("path" in body ? [body] : []));
	const saves = truth.facts(changeBegun).map(({ body }) => body.id);
	const orderOf = (key: string): number => saves.indexOf(key.split("/")[0] ?? "");
	return listed.filter(
		({ key, path }) => !listed.some((other) => other.path === path && orderOf(other.key) > orderOf(key)),
	);
}

/** The ids of the blocks that the steward lists or a machine has stored. */
function knownBlocks(truth: Truth): ReadonlySet<string> {
	const stored = truth.running("files-blocks").flatMap((name) => truth.recent(name, "files-blocks").flatMap(partsOf));
	// A block is still drawn when faults have destroyed its copies.
	const isDamaged = [truth.facts(copyHarmed), truth.events("driveFailed"), truth.events("diskWiped")].flat().length > 0;
	const copies = new Map(truth.facts(copyHeld).map(({ node, body }) => [`${node} ${body.key}`, body]));
	const parts = [
		...stored,
		...[...copies.values()].flatMap((body) => ("gone" in body && !isDamaged ? [] : [body.key])),
	];
	return new Set([...listedBlocks(truth).map(({ key }) => key), ...parts.map((part) => part.split("/", 2).join("/"))]);
}

function isBlockOfFile({ truth, token, numbers: [number = 0] }: Question, holders: readonly string[]): boolean {
	const path = /^(?:\w+ \w+ of )?(\S+)/.exec(token?.description ?? "")?.[1];
	const saves = truth.facts(changeBegun).flatMap(({ body }) => (body.path === path ? [body.id] : []));
	const blocks = saves.map((id) => `${id}/${String(number - 1).padStart(2, "0")}`);
	if (token?.state === "missing" || token?.state === "pending") return saves.length > 0;
	const parts = holders.flatMap((name) => truth.recent(name, "files-blocks").flatMap(partsOf));
	return parts.some((part) => blocks.some((block) => part.startsWith(block)));
}

const blockCount = ({ truth }: Question) => rangeOf([listedBlocks(truth).length, knownBlocks(truth).size]);
const fileCount = ({ truth }: Question) =>
	rangeOf([
		new Set(listedBlocks(truth).map(({ path }) => path)).size,
		new Set([...knownBlocks(truth)].map((id) => id.split("/")[0])).size,
	]);

const isSavedPath = ({ truth, words }: Question): boolean =>
	truth.facts(changeBegun).some(({ body }) => body.path === words[0]);

const lastJobOf = ({ truth, node }: Question) =>
	truth.facts(jobRecorded).findLast(({ body }) => body.owner === node || body.helper === node)?.body;

/** The steps of a range, from the node's own records of its job. */
function stepRange({ truth, node, token }: Question): readonly number[] {
	const id = /job (\S+):/.exec(token?.description ?? "")?.[1];
	const isOwn = (owner: string | null): boolean => owner === node;
	const {
		state,
		done = 0,
		saved,
	} = truth.facts(jobRecorded, node).findLast(({ body }) => body.id === id && [body.owner, body.helper].some(isOwn))
		?.body ?? {};
	const savedStep = state === "done" ? done : (saved?.done ?? 0);
	return [...new Set(token?.state === "held" ? [1, savedStep] : [savedStep + 1, done])];
}

/** The count that the database has stored for each message of a queue, by the message's number. */
export function effectCounts(truth: Truth, queue: string): ReadonlyMap<number, number> {
	const stored = new Map(truth.facts(entryAppended).map(({ body }) => [body.about, Number(body.value)]));
	const messages = truth.facts(queueChanged, queue).flatMap(({ body }) => body.message ?? []);
	return new Map(messages.map(({ id, number }) => [number, stored.get(`done ${id}`) ?? 0]));
}

const queueOfShelf = ({ truth, shelf }: Question): string => String(truth.names[Number(shelf?.place.split(":")[1])]);
const lastOf = ({ last }: Memory): Memory => (last ?? {}) as Memory;
const messageNumber = inMemory("queue-worker", (memory) => Number(lastOf(memory).number));

function isLineState({ truth, node }: Question, word: string, state: "running" | "failed" | "succeeded"): boolean {
	const lines = new Map(truth.remembered(truth.facts(lineTyped, node)).map(({ body }) => [body.key, body]));
	const line = [...lines.values()].find(({ answer }) => answer === null) ?? [...lines.values()].at(-1);
	const actual = line?.answer === null ? "running" : line?.ok ? "succeeded" : "failed";
	return actual === state && line?.line.split(" ").includes(word) === true;
}

export const storageOracles: OraclesByPlace = {
	caption: {
		"# replicas?": inMemory("files-blocks", (memory) => partsOf(memory).length),
		"copies # replicas?": inMemory("files-blocks", ({ receiving }) => sizeOf(receiving)),
		"has job #": (question) => Number(lastJobOf(question)?.id),
		idle: wasRecently("queue-worker", (memory) =>
			[undefined, "finished", "failed"].includes(lastOf(memory).step as string),
		),
		working: wasRecently("queue-worker", (memory) => lastOf(memory).deliveries === 1),
		"working, delivery #": inMemory("queue-worker", (memory) => Number(lastOf(memory).deliveries)),
		"(?:had )?message #(?: failed)?": messageNumber,
		"# dead letters?": inMemory("queue", "dead"),
		full: wasRecently(
			"queue",
			({ waiting, delivered, dead, capacity }) => sumOf([waiting, delivered, dead].map(Number)) >= Number(capacity),
		),
		"reading its messages": wasRecently("queue", ({ isLoaded }) => isLoaded === false),
		"no known data loss": wasRecently("drives-coordinator", ({ stripesLost }) => stripesLost === 0),
		"(?:waits for “WORD”|(?:saving|opening) WORD)": (question) =>
			isLineState(question, question.words.join(""), "running"),
		"(?:“WORD” failed|cannot (?:save|open) WORD)": (question) =>
			isLineState(question, question.words.join(""), "failed"),
		"(?:“WORD” worked|(?:saved|opened) WORD)": (question) =>
			isLineState(question, question.words.join(""), "succeeded"),
	},
	"token blocks": {
		"#[a-i]?": (question) => isBlockOfFile(question, [question.node]),
		"WORD/file-#": (question) => isBlockOfFile({ ...question, numbers: [1] }, [question.node]),
	},
	"token file-copies": {
		"#[a-i]?": (question) => isBlockOfFile(question, question.truth.running("files-blocks")),
		"WORD/file-#": (question) => isBlockOfFile({ ...question, numbers: [1] }, question.truth.running("files-blocks")),
	},
	"title file-copies": {
		"# files in # blocks": (question) => [fileCount(question), blockCount(question)],
		"# files: # of # blocks": (question) => [fileCount(question), { min: 1, max: 6 }, blockCount(question)],
		"WORD(?: in # blocks)?": (question) =>
			isSavedPath(question) && (question.numbers.length === 0 || blockCount(question)),
		"WORD: # of # blocks": (question) => isSavedPath(question) && [{ min: 1, max: 6 }, blockCount(question)],
	},
	"note file-copies": {
		"# of # (?:cop(?:y|ies)|shards?) in reach": (question) => {
			const { truth } = question;
			const users = truth.running("shell", "files-user");
			const machines = truth
				.running("files-blocks")
				.filter((name) => truth.isUp(name) && users.some((user) => truth.canTalk(user, name)));
			const parts = machines.flatMap((name) => [...new Set(truth.recent(name, "files-blocks").flatMap(partsOf))]);
			const settled = machines.flatMap((name) => partsOf(truth.recent(name, "files-blocks").at(-1) ?? {}));
			const listed = listedBlocks(truth);
			const usable = listed.map(({ key, wanted }) =>
				Math.min(wanted, settled.filter((part) => part.startsWith(key)).length),
			);
			const wantedCount = sumOf(listed.map(({ wanted }) => wanted));
			const unlistedCount = knownBlocks(truth).size - listed.length;
			const harmedCount = truth.facts(copyHarmed).length;
			return [
				rangeOf([sumOf(usable) - harmedCount, parts.length]),
				{ min: wantedCount, max: wantedCount + 12 * unlistedCount },
			];
		},
	},
	"gauge job": {
		"#% done": (question) => Math.floor((100 * Number(lastJobOf(question)?.done)) / Number(lastJobOf(question)?.steps)),
	},
	"token steps": { "#(?:–#)?": stepRange },
	"note steps": {
		"finished job #": (question) => lastJobOf(question)?.state === "done" && Number(lastJobOf(question)?.id),
		"job # interrupted": (question) => Number(lastJobOf(question)?.id),
		"resumed at step #": ({ truth, node }) =>
			Number(truth.facts(jobTakenOver).findLast(({ body }) => body.to === node)?.body.step) + 1,
	},
	"gauge messages": { "# messages? waits?": inMemory("queue", "waiting") },
	"token delivered": {
		"\\##": ({ truth, node, numbers, token }) => {
			const change = truth.facts(queueChanged, node).findLast(({ body }) => body.message?.number === numbers[0]);
			return change?.body.did === (token?.state === "bad" ? "deadLetter" : "deliver");
		},
	},
	"token job": { "\\##": messageNumber },
	"token effects": {
		"\\##(?: ×#)?": (question) => {
			const [number = 0, times = question.token?.state === "missing" ? 0 : 1] = question.numbers;
			return effectCounts(question.truth, queueOfShelf(question)).get(number) === times;
		},
	},
	"note effects": {
		"(?:# (duplicated))?(?:, )?(?:# (lost))?": (question) => {
			const { truth, words } = question;
			const counts = effectCounts(truth, queueOfShelf(question));
			const removed = truth
				.facts(queueChanged, queueOfShelf(question))
				.filter(({ body }) => body.did === "remove" || body.did === "miss");
			const lost = new Set(
				removed.flatMap(({ body }) => body.message?.number ?? []).filter((number) => counts.get(number) === 0),
			);
			return [
				...(words.includes("duplicated") ? [[...counts.values()].filter((count) => count > 1).length] : []),
				...(words.includes("lost") ? [lost.size] : []),
			];
		},
	},
	"gauge repairs": {
		"# stripes? to repair": ({ truth }) =>
			Number(truth.events("measured").findLast(({ fields }) => fields.name === "drives.missing")?.fields.value),
	},
	"token stripe-counts": {
		"#": ({ truth, numbers }) =>
			truth.events("measured").some(({ fields }) => fields.name === "drives.missing" && fields.value === numbers[0]),
	},
};
