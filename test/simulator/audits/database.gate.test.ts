import { test } from "vitest";
import {
	type ReadReply,
	type ReadRequest,
	readMessage,
	type WriteReply,
	type WriteRequest,
	writeMessage,
} from "../../../src/os/database/protocol.ts";
import { firstSeeds } from "../../support/depth.ts";
import { type AuditedRun, expectAgreement } from "./audit.ts";
import { auditDatabase } from "./database-state.ts";

function acknowledgedWrites(run: AuditedRun) {
	return run.exchanges<WriteRequest, WriteReply>(writeMessage).flatMap(({ request, reply, returnedUs }) => {
		const [put] = request.transaction.run;
		return reply?.kind === "written" && put?.do === "put" ? [{ ...put, returnedUs }] : [];
	});
}

test("db.noLostWrite fails exactly if the database lacks a key whose write was acknowledged", () => {
	expectAgreement(firstSeeds(12, 400), (dice, seed) => {
		const clients = { c1: { period: "150ms", readRatio: 0, lasts: "6s" } };
		const { run, moments } = auditDatabase(dice, seed, { clients }, { nodes: ["c1"] });
		const lost = acknowledgedWrites(run).filter(({ key, returnedUs }) => {
			const later = moments.filter(({ atUs, isNewLog }) => isNewLog && atUs > returnedUs);
			const atAcknowledgement = moments.findLast(({ atUs }) => atUs <= returnedUs)!;
			return [atAcknowledgement, ...later, moments.at(-1)!].some(({ data }) => !data.has(key));
		});
		return { run, evidence: { "db.noLostWrite": lost.map(({ key }) => `the database lacks ${key}`) } };
	});
});

/** One client writes one key, so a value's number tells its age. */
test("the checks of reads fail exactly if a server has answered with a value that its reader knew to be old", () => {
	// Few runs have an old value, so the sample includes two that do.
	expectAgreement([...new Set([...firstSeeds(6, 300), 17, 23])], (dice, seed) => {
		const readFrom = dice.pick(["primary", "replica"]);
		// Requests that cannot overlap leave only one order of the writes.
		const clients = { c1: { period: "200ms", timeout: "180ms", lasts: "8s", keys: { x: 1 }, readFrom } };
		const { run } = auditDatabase(dice, seed, { clients }, { nodes: [] });
		const numberOf = (value: unknown): number => Number(String(value ?? "c1-0").split("-")[1]);
		const writes = acknowledgedWrites(run).map(({ value, returnedUs }) => ({ number: numberOf(value), returnedUs }));
		const reads = run
			.exchanges<ReadRequest, ReadReply>(readMessage)
			.flatMap(({ reply, returnedUs }) =>
				reply?.kind === "read" ? [{ number: numberOf(reply.results[0]?.[0]?.value), returnedUs }] : [],
			);
		const olderThan = (seen: typeof reads): readonly string[] =>
			reads
				.filter((read) => seen.some(({ number, returnedUs }) => returnedUs < read.returnedUs && number > read.number))
				.map(({ number, returnedUs }) => `value ${number} was read at ${returnedUs}us`);
		const evidence = {
			"db.readOwnWrites": olderThan(writes),
			"db.monotonicReads": olderThan(reads),
			"db.linearizable": olderThan([...writes, ...reads]),
		};
		return { run, evidence };
	});
});
