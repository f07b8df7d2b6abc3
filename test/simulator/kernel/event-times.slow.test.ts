/** Compares the values of `time of` with a scan of the decoded event log. */
import { expect, test } from "vitest";
import { ValueFold } from "../../../src/core/checks/value-fold.ts";
import type { Executor } from "../../../src/core/executor.ts";
import { InlineExecutor } from "../../../src/core/inline-executor.ts";
import { ThreadsExecutor } from "../../../src/main/threads/nodes/threads-executor.ts";
import { registry } from "../../../src/os/registry.ts";
import { parseValueExpression } from "../../../src/shared/check/value-expression.ts";
import { required } from "../../../src/shared/errors.ts";
import { bodyOf, type DecodedEvent, decodeRecord } from "../../../src/shared/events/event-record.ts";
import { decodeOrNull } from "../../../src/shared/events/preview.ts";
import { firstSeeds } from "../../support/depth.ts";
import { labPlan, runPlan } from "../../support/runs/lab-run.ts";
import { builtThreads } from "../../support/threads/built-threads.ts";

const story = ["600ms crash leader of server-*", "1400ms crash leader of server-*"];
const plan = labPlan("leader-election", { variant: "no-faults", story, untilUs: 2_500_000 });

type Scanned = Pick<DecodedEvent, "kind" | "atUs" | "fields"> & {
	readonly name: string | undefined;
	readonly node: string | undefined;
	readonly role: unknown;
};

const expressions = [
	"time of fact raft.leader",
	"time of last fact raft.leader",
	"time of fact raft.leader after crash server-*",
	"time of fact raft.leader after last crash server-*",
	"time of last fact raft.server with role=candidate after crash *",
	"time of delivered raft.vote to server-2 after 1s",
	"time of dropped because nodeDown",
	"time of last event nodeCrashed",
	"time of fact raft.leader of clients-*",
];

/** In the order of `expressions`. */
function scan(events: readonly Scanned[]): readonly (number | null)[] {
	const timesUs = (isMatch: (event: Scanned) => boolean): number[] => events.filter(isMatch).map(({ atUs }) => atUs);
	const since = (fromUs: number, allUs: readonly number[]): number[] =>
		allUs.filter((us) => us >= fromUs).map((us) => us - fromUs);
	const crashes = timesUs(({ kind }) => kind === "nodeCrashed");
	const leaders = timesUs(({ kind, name }) => kind === "factStated" && name === "raft.leader");
	const candidates = timesUs(({ name, role }) => name === "raft.server" && role === "candidate");
	const votes = timesUs(
		({ kind, name, node }) => kind === "messageDelivered" && name === "raft.vote" && node === "server-2",
	);
	const losses = timesUs(({ kind, fields }) => kind === "messageDropped" && fields.reason === "nodeDown");
	expect([crashes.length, leaders.length >= 3]).toEqual([2, true]);
	const [firstCrashUs, secondCrashUs] = crashes as [number, number];
	return [
		required(leaders[0], "a leader"),
		leaders.at(-1) ?? null,
		required(since(firstCrashUs, leaders)[0], "a leader after the first crash"),
		required(since(secondCrashUs, leaders)[0], "a leader after the second crash"),
		since(firstCrashUs, candidates).at(-1) ?? null,
		since(1_000_000, votes)[0] ?? null,
		required(losses[0], "a lost message"),
		secondCrashUs,
		null,
	];
}

function expectTimes(seed: number, executor: Executor): void {
	const events: Scanned[] = [];
	const recorder = {
		onEvent(words: Int32Array, start: number): void {
			const event = decodeRecord(words, start) as DecodedEvent;
			const body = event.kind === "factStated" ? (decodeOrNull(bodyOf(words, start)) as { role?: unknown }) : null;
			const name = plan.names[Number(event.fields.name)];
			events.push({ ...event, name, node: plan.nodes[event.node]?.name, role: body?.role });
		},
	};
	const folds = expressions.map((text) => new ValueFold(parseValueExpression(text, plan), plan, registry));
	runPlan(plan, seed, { executor, observers: [recorder, ...folds] });
	expect(folds.map((fold) => fold.measure(plan.untilUs))).toEqual(scan(events));
}

test.each(firstSeeds(4, 50))("the times of seed %i are those of its log", (seed) => {
	expectTimes(seed, new InlineExecutor(registry));
});

test.each(firstSeeds(2, 10))("the times of seed %i are those of its log with threads too", async (seed) => {
	const executor = new ThreadsExecutor({ files: builtThreads });
	expectTimes(seed, executor);
	await executor.closed;
});
