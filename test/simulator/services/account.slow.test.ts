/**
 * Compares the account of runs under random faults with evidence that the narrators do not read: the messages that were
 * sent, and the projection's status of nodes.
 */
import { describe, expect, test } from "vitest";
import { RunAccount } from "../../../src/main/run/run-account.ts";
import { serviceTables } from "../../../src/os/registry.ts";
import { TurningPointFold } from "../../../src/shared/account/turning-point-fold.ts";
import {
	type DecodedEvent,
	decodeRecord,
	readUs,
	recordAtWord,
	recordLengthWord,
} from "../../../src/shared/events/event-record.ts";
import { decodeOrNull } from "../../../src/shared/events/preview.ts";
import { type Occurrence, who } from "../../../src/shared/narration/turning-point.ts";
import type { Plan } from "../../../src/shared/plan/plan.ts";
import { Projection } from "../../../src/shared/projection/projection.ts";
import type { ServiceUnderTest } from "../faults/cluster.ts";
import { runUnderFaults } from "../faults/run.ts";
import { cartsService } from "../faults/services/applications.ts";
import { servicesUnderTest } from "../faults/services.ts";

type Body = { readonly [field: string]: unknown };

/** Outages of web servers that are long enough for the health checks. */
const balancerService: ServiceUnderTest = {
	...cartsService,
	name: "balancer",
	cluster(seed) {
		const cluster = cartsService.cluster(seed);
		const story = [1, 2, 3].map((server) => ({
			atUs: server * (1_000_000 + seed * 333_333),
			line: `crash web-${server} for 1500ms`,
		}));
		return { ...cluster, plan: { ...cluster.plan, story } };
	},
};

class RecordedRun {
	readonly plan: Plan;
	readonly records: Int32Array[] = [];
	readonly occurrences: readonly Occurrence[];
	readonly createAccount: () => RunAccount;

	constructor(service: string, seed: number) {
		const cluster = [...servicesUnderTest, balancerService].find(({ name }) => name === service)?.cluster(seed);
		if (cluster === undefined) throw new Error(`no cluster for ${service}`);
		this.plan = cluster.plan;
		this.createAccount = () => new RunAccount(cluster.plan, cluster.registry);
		const fold = new TurningPointFold(this.plan, serviceTables);
		const onEvent = (words: Int32Array, start: number): void => {
			this.records.push(words.slice(start, start + (words[start + recordLengthWord] as number)));
		};
		runUnderFaults({ cluster, seed, observers: [fold, { onEvent }] });
		this.occurrences = fold.occurrencesUntil(this.plan.untilUs);
	}

	event(index: number): DecodedEvent {
		return decodeRecord(this.records[index] as Int32Array, 0) as DecodedEvent;
	}

	/** The messages that were sent, or the facts that were published, under a name. */
	named(
		kind: "messageSent" | "factStated",
		name: string,
	): readonly { index: number; node: number; to: number; body: Body }[] {
		return this.records.flatMap((_, index) => {
			const event = this.event(index);
			if (event.kind !== kind || this.plan.names[Number(event.fields.name)] !== name) return [];
			return [{ index, node: event.node, to: Number(event.fields.to), body: decodeOrNull(event.body) as Body }];
		});
	}

	told(pattern: RegExp): readonly (Occurrence & { readonly groups: readonly string[] })[] {
		return this.occurrences.flatMap((occurrence) => {
			const match = pattern.exec(`${occurrence.text.replace(who, occurrence.subject)}${occurrence.detail}`);
			return match === null ? [] : [{ ...occurrence, groups: match.slice(1) }];
		});
	}

	nodeOf(name = ""): number {
		return this.plan.nodes.findIndex((node) => node.name === name);
	}

	/** Visits occurrences in order, each with the status of the nodes at its event. */
	withStatus<Told extends Occurrence>(
		occurrences: readonly Told[],
		visit: (occurrence: Told, statuses: readonly string[]) => void,
	): void {
		const projection = new Projection(this.plan);
		for (const occurrence of occurrences) {
			while (projection.events <= occurrence.index) projection.apply(this.records[projection.events] as Int32Array, 0);
			visit(
				occurrence,
				projection.snapshot().nodes.map(({ status }) => status),
			);
		}
	}
}

/** Runs the check for each seed. It returns how many claims it has examined, so that it cannot pass on none. */
function checkClaims(
	service: string,
	seeds: readonly number[],
	check: (run: RecordedRun, label: string) => number,
): void {
	const counts = seeds.map((seed) => check(new RecordedRun(service, seed), `${service}, seed ${seed}`));
	expect(Math.max(...counts)).toBeGreaterThan(0);
}

test.each(servicesUnderTest.map(({ name }) => name))(
	"the account of %s is well-formed and never reveals the future",
	(service) => {
		const run = new RecordedRun(service, 1);
		const [whole, partial] = [run.createAccount(), run.createAccount()];
		const halfUs = run.event(run.records.length >> 1).atUs;
		for (const [index, words] of run.records.entries()) {
			whole.onEvent(words, 0, index);
			if (readUs(words, recordAtWord) <= halfUs) partial.onEvent(words, 0, index);
		}
		// Only later work shows whether a success was a recovery, and the account agrees with the time bar about that.
		const certainOf = (account: RunAccount): unknown =>
			account.turningPointsAt(halfUs).filter(({ label }) => label !== "errors stopped");
		expect(certainOf(whole)).toEqual(certainOf(partial));
		for (const { text, label, index, atUs } of whole.turningPointsAt(run.plan.untilUs)) {
			expect(`${text} ${label}`).not.toMatch(/undefined|NaN|\uE000|\[object/);
			expect(run.event(index).atUs, text).toBe(atUs);
		}
	},
);

describe("claims under random faults", () => {
	test("every election of Raft is reported, with servers that granted their votes", () =>
		checkClaims("raft", [1, 2, 3], (run, label) => {
			const elections = run.told(/^(\S+) became the leader of term (\d+)(?: with \d+ votes? \((.*)\))?/);
			expect(elections.length, label).toBe(run.named("factStated", "raft.leader").length);
			const grants = run.named("messageSent", "raft.voteReply").filter(({ body }) => body.granted === true);
			const withVotes = elections.filter(({ groups }) => groups[2] !== undefined);
			for (const {
				groups: [leader, term, voters = ""],
			} of withVotes) {
				const granted = grants.filter(({ to, body }) => to === run.nodeOf(leader) && body.term === Number(term));
				const named = voters.split(/, | and /).map((name) => run.nodeOf(name));
				expect([run.nodeOf(leader), ...granted.map(({ node }) => node)], label).toEqual(expect.arrayContaining(named));
			}
			return withVotes.length;
		}));

	test("a server that could not be elected wins no election before a repair", () =>
		checkClaims("raft", [4, 5, 6], (run, label) => {
			const stranded = run.told(/^(\S+) could not be elected/);
			for (const { index, nodes } of stranded) {
				const next = run.occurrences.find(
					(other) =>
						other.index > index &&
						(other.tone === "repair" ||
							other.topic === "partitions" ||
							(other.topic === "elections" && other.nodes[0] === nodes[0])),
				);
				expect(next?.topic, label).not.toBe("elections");
			}
			return stranded.length;
		}));

	test("a balancer sends no request to a server that it has stopped using", () =>
		checkClaims("balancer", [1, 2], (run, label) => {
			const stops = run.told(/stopped using (\S+),/);
			const requests = run.named("messageSent", "http.request");
			for (const {
				index,
				nodes: [balancer, server],
			} of stops) {
				const end = run.occurrences.find(
					({ index: later, topic, nodes }) =>
						later > index && nodes[0] === balancer && (nodes[1] === server || /panic|crashes/.test(topic)),
				);
				const sent = requests.filter(
					({ index: at, node, to }) =>
						node === balancer && to === server && at > index && at < (end?.index ?? Number.POSITIVE_INFINITY),
				);
				expect(sent, label).toEqual([]);
			}
			return stops.length;
		}));

	test("a suspected member is said to be running exactly if it is", () =>
		checkClaims("membership", [1, 2], (run, label) => {
			const opinions = run.told(
				/ (?:suspected that|considered) ([\w-]+) (?:dead|had crashed)(, although it was running)?$/,
			);
			run.withStatus(opinions, ({ groups: [member, running] }, statuses) =>
				expect(running !== undefined, label).toBe(statuses[run.nodeOf(member)] === "up"),
			);
			return opinions.length;
		}));

	test("no client reads a file while the account says that too few replicas are left", () =>
		checkClaims("files", [13, 15, 56], (run, label) => {
			const losses = run.told(/^(?:running nodes had too few \w+ to read (\S+)|(\S+) was lost:)/);
			const returns = run.told(/had enough \w+ to read/);
			const saves = run.named("factStated", "files.changing");
			const opens = run.named("factStated", "files.opening");
			const reads = run.named("factStated", "files.opened").filter(({ body }) => body.outcome === "content");
			for (const { index, subject } of losses) {
				const ends = [
					...returns.filter((other) => other.subject === subject),
					...saves.filter(({ body }) => body.path === subject),
				];
				const endIndex = Math.min(...ends.map((end) => end.index).filter((later) => later > index));
				const calls = opens
					.filter((open) => open.index > index && open.body.path === subject)
					.map(({ body }) => body.call);
				expect(
					reads.filter((read) => read.index < endIndex && calls.includes(read.body.call)),
					label,
				).toEqual([]);
			}
			return losses.length;
		}));

	test("a transaction is reported with its outcome, and with a no vote only if there was one", () =>
		checkClaims("commit", [1, 2, 3], (run, label) => {
			const outcomes = run.told(/^transaction (\d+) was (commit|abort)\w*ed( after a no vote)?/);
			const decisions = run.named("factStated", "commit.decided");
			const noVotes = run.named("factStated", "commit.voted").filter(({ body }) => body.yes === false);
			for (const {
				atUs,
				groups: [id, outcome, reason],
			} of outcomes) {
				const decided = decisions.filter(({ body }) => body.key === id).map(({ body }) => body.outcome);
				expect([...new Set(decided)], label).toEqual([outcome]);
				const hasNoVote = noVotes.some(({ index, body }) => body.key === id && run.event(index).atUs <= atUs);
				expect(reason !== undefined, label).toBe(hasNoVote);
			}
			for (const { groups } of run.told(/voted no and aborted its part of transaction (\d+)/))
				expect(
					noVotes.map(({ body }) => body.key),
					label,
				).toContain(groups[0]);
			return outcomes.length;
		}));
});
