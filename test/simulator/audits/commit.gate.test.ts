import { test } from "vitest";
import { CommitLog } from "../../../src/os/commit/log.ts";
import { commitProtocols, type ParticipantState } from "../../../src/os/commit/protocol.ts";
import { registry } from "../../../src/os/registry.ts";
import { firstSeeds } from "../../support/depth.ts";
import { EventList } from "../../support/kernel/event-list.ts";
import { plainDisk, tinyPlan } from "../../support/kernel/tiny-plan.ts";
import { AuditedRun, afterEachCall, expectAgreement } from "./audit.ts";
import { aimsAt, randomFaults } from "./random-faults.ts";

const participants = ["n2", "n3", "n4"];
const members = ["n1", ...participants];
const untilUs = 6_000_000;

type LogRecord = readonly [transaction: number, state: ParticipantState];

/**
 * Runs to the end.
 * @returns by member, the records that it synced, and the decisions that it found after a restart. A yes vote that was
 * not synced before a crash was never sent, even if it is on the disk.
 */
function readLogs(run: AuditedRun): ReadonlyMap<string, readonly LogRecord[]> {
	const events = new EventList(run.kernel.plan);
	run.kernel.log.observe(events);
	const writes: { readonly node: string; readonly atUs: number; readonly record: LogRecord }[] = [];
	const logs = new Map(members.map((member) => [member, [] as LogRecord[]]));
	afterEachCall(CommitLog.prototype, "write", (_, __, ...record) => writes.push({ ...run.now, record }));
	afterEachCall(CommitLog.prototype, "in", (log, transactions, state) => {
		if (state === "commit") logs.get(run.now.node)?.push(...transactions.map((id) => [id, log.stateOf(id)] as const));
	});
	run.finish();
	for (const { node, atUs, record } of writes) {
		const sync = events.of("diskSynced", node).find((event) => event.atUs >= atUs + plainDisk.syncUs);
		const crash = events.of("nodeCrashed", node).find((event) => event.atUs > atUs);
		if (sync !== undefined && (crash === undefined || sync.atUs < crash.atUs)) logs.get(node)?.push(record);
	}
	return logs;
}

test("the checks of atomic commit fail exactly if the members' logs have both outcomes, or a yes vote and none", () => {
	expectAgreement(firstSeeds(30, 1_000), (dice, seed) => {
		const story = randomFaults(dice, {
			nodes: members,
			copies: members,
			aims: aimsAt(members, "count diskWritten", "count diskSynced"),
			fromUs: 50_000,
			untilUs: 700_000,
		});
		const mistake = dice.pick(["none", "none", "ignore-votes"]);
		const protocol = mistake === "none" ? dice.pick(commitProtocols) : "two-phase";
		const config = { protocol, mistake, transactions: 8, period: "60ms", timeout: "50ms", yesRatio: 0.95 };
		const nodes = Object.fromEntries(members.map((name) => [name, { services: [{ service: "commit", config }] }]));
		const plan = tinyPlan({ nodes, story, physics: { floorUs: 5_000 }, untilUs }, registry);
		const run = new AuditedRun(plan, registry, seed);
		const logs = readLogs(run);
		const transactionsIn = (nodes: readonly string[], ...states: readonly ParticipantState[]): readonly number[] =>
			nodes.flatMap((node) => logs.get(node) ?? []).flatMap(([id, state]) => (states.includes(state) ? [id] : []));
		const aborted = transactionsIn(members, "abort");
		const split = transactionsIn(members, "commit").filter((id) => aborted.includes(id));
		const inDoubt = participants.flatMap((node) => {
			const decided = transactionsIn([node], "commit", "abort");
			const open = transactionsIn([node], "prepared").filter((id) => !decided.includes(id));
			return open.map((id) => `${node} is in doubt about ${id}`);
		});
		return { run, evidence: { "commit.atomic": split.map(String), "commit.allDecide": inDoubt } };
	});
});
