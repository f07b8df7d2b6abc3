import { test } from "vitest";
import { type GetAnswer, getMessage, type PutRequest, putMessage } from "../../../src/os/quorum-store/contract.ts";
import { placesDefault, type Version } from "../../../src/os/quorum-store/fact-names.ts";
import { itemsOf, nameOf } from "../../../src/os/quorum-store/versions.ts";
import { HashRing } from "../../../src/shared/hashing/hash-ring.ts";
import { firstSeeds } from "../../support/depth.ts";
import { tinyPlan } from "../../support/kernel/tiny-plan.ts";
import { type QuorumLab, quorumCluster, quorumRegistry, quorumStores } from "../../support/services/quorum-run.ts";
import { type Audit, AuditedRun, type Exchange, expectAgreement } from "./audit.ts";
import { aimsAt, randomFaults } from "./random-faults.ts";

const untilUs = 3_000_000;
const replicas = 3;

/** `owner` is empty for the node's own keys, and names another node in a hint. */
type Copy = readonly [key: string, versions: readonly Version[], owner: string];

function copiesOnDisk(run: AuditedRun, node: string): readonly Copy[] {
	const journal = run.files(node, "quorum-store/").flatMap(({ records }) => records as unknown as Copy[]);
	return [...new Map(journal.map((copy) => [`${copy[0]} ${copy[2]}`, copy])).values()];
}

/** An acknowledged write adds the item with its writer's highest visit number. */
function acknowledgedItems(run: AuditedRun): readonly { key: string; item: string; atUs: number }[] {
	const writes = run.exchanges<PutRequest, boolean>(putMessage).filter(({ reply }) => reply === true);
	return writes.map(({ request: { key, items, by }, returnedUs }) => {
		const visits = items.filter((item) => item.startsWith(`${by}-`)).map((item) => Number(item.split("-")[1]));
		return { key, item: `${by}-${Math.max(...visits)}`, atUs: returnedUs };
	});
}

function lostItems(run: AuditedRun): readonly string[] {
	const copies = quorumStores.flatMap((node) => copiesOnDisk(run, node));
	const stored = new Set(copies.flatMap(([, versions]) => itemsOf(versions)));
	return acknowledgedItems(run).flatMap(({ item }) => (stored.has(item) ? [] : [`${item} is on no disk`]));
}

function staleReads(run: AuditedRun): readonly string[] {
	const reads = run.exchanges<string, GetAnswer>(getMessage);
	const beganUs = ({ node, calledUs }: Exchange<string, GetAnswer>): number => {
		const earlierTry = reads.find((other) => other.node === node && other.returnedUs === calledUs);
		return earlierTry === undefined ? calledUs : beganUs(earlierTry);
	};
	const acknowledged = acknowledgedItems(run);
	return reads.flatMap((read) => {
		if (read.reply?.isEnough !== true) return [];
		const [seen, sinceUs] = [itemsOf(read.reply.versions), beganUs(read)];
		const missed = acknowledged.filter(
			({ key, item, atUs }) => key === read.request && atUs < sinceUs && !seen.includes(item),
		);
		return missed.map(({ item }) => `${read.node} missed ${item} at ${read.returnedUs}us`);
	});
}

function differentCopies(run: AuditedRun): readonly string[] {
	const copies = quorumStores.flatMap((node) =>
		copiesOnDisk(run, node)
			.filter(([, , owner]) => owner === "")
			.map(([key, versions]) => ({ node, key, content: [versions.map(nameOf), itemsOf(versions)].join() })),
	);
	const ring = new HashRing(quorumStores, placesDefault);
	return copies.flatMap(({ node, key, content }) => {
		const others = copies.filter((other) => other.key === key);
		const owners = ring.preference(key).slice(0, replicas);
		const lacking = owners.filter(
			(owner) => run.inspect(owner) !== null && !others.some((other) => other.node === owner),
		);
		const different = others.filter((other) => other.content !== content).map((other) => other.node);
		return [...lacking, ...different].map((other) => `${other} lacks ${node}'s copy of ${key}`);
	});
}

function audit(lab: QuorumLab, seed: number): Audit {
	// The restart shows which unsynced writes a node has kept.
	const restart = lab.store?.sync === "off" ? quorumStores.map((node) => `crash ${node} for 1ms`) : [];
	const story = [...(lab.story ?? []), ...restart.map((line) => [untilUs - 30_000, line] as const)];
	const plan = tinyPlan(quorumCluster({ ...lab, story, untilUs, client: { shoppers: 1 } }), quorumRegistry);
	const run = new AuditedRun(plan, quorumRegistry, seed).finish();
	const evidence = {
		"quorum.nothingLost": lostItems(run),
		"quorum.readsSeeWrites": staleReads(run),
		"quorum.converges": differentCopies(run),
	};
	return { run, evidence };
}

test("the quorum store's checks agree with its disks and with the replies that its clients received", () => {
	expectAgreement(firstSeeds(12, 300), (dice, seed) => {
		const story = randomFaults(dice, {
			nodes: [...quorumStores, "c1"],
			copies: quorumStores,
			aims: aimsAt(quorumStores, "count diskWritten", "count diskSynced"),
			fromUs: 200_000,
			untilUs: 2_000_000,
		});
		const unsafe = [{ read: 1, write: 1 }, { sloppy: "on" }, { versions: "clock" }, { antiEntropy: "0us" }] as const;
		return audit({ story, store: dice.pick([{}, { sync: "off" }, ...unsafe]) }, seed);
	});
});
