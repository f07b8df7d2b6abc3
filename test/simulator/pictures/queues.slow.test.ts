/** Compares the picture of queues, its shelves and its captions, with the messages of runs under random faults. */
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { InlineExecutor } from "../../../src/core/inline-executor.ts";
import { Kernel } from "../../../src/core/kernel.ts";
import { serviceProfiles } from "../../../src/os/profiles.ts";
import { captions } from "../../../src/os/queue/captions.ts";
import { listConclusions, type QueueModel, type Row, readQueues } from "../../../src/os/queue/view/model.ts";
import { queueStrings as labels } from "../../../src/os/queue/view/strings.ts";
import { registry } from "../../../src/os/registry.ts";
import { LatestFacts } from "../../../src/shared/projection/latest-facts.ts";
import { Projection } from "../../../src/shared/projection/projection.ts";
import type { Shelf } from "../../../src/shared/view/shelves.ts";
import type { CaptionProps } from "../../../src/shared/view/view.ts";
import { seedCount } from "../../support/depth.ts";
import { EventList, type ListedEvent } from "../../support/kernel/event-list.ts";
import { type Config, type DatabaseSetup, databasePlan, nodeWith } from "../../support/services/database-run.ts";

const visibilityUs = 500_000;
const stepUs = 37_001;
/** Longer than a message's trip, or a write to the database. */
const settleUs = 3_000;

type Message = { id: string; number: number; deliveries: number; isDead?: boolean };
type Write = { transaction: { run: [{ key: string; value?: Message | number }] } };
type Job = { message: Message; isSent: boolean; isSaved: boolean; isAcknowledged: boolean };

/** The state of a run, from its messages and crashes. It reads no facts. */
class Truth {
	readonly database = new Map<string, Message | number>();
	/** The counts of effects that have reached a worker, by message id. */
	readonly confirmed = new Map<string, number>();
	readonly jobs = new Map<string, Job>();
	readonly deliveries = new Map<string, { number: number; worker: string; atUs: number }>();
	readonly bootedUs = new Map<string, number>();
	readonly lostIds = new Set<string>();
	lastMessageUs = 0;
	readonly #sent = new Map<string, unknown>();
	/** A worker waits only for the answer to its latest request, and for none from before a crash. */
	readonly #openRequests = new Map<string, unknown>();

	add(event: ListedEvent): void {
		const { kind, node, atUs } = event;
		if (kind === "messageSent") this.#onSent(event);
		else if (kind === "messageDelivered") this.#onDelivered(event);
		else if (kind === "nodeCrashed") this.#noteLoss(node);
		else if (kind === "nodeBooted") {
			this.jobs.delete(node);
			this.bootedUs.set(node, atUs);
		}
		if (kind === "nodeCrashed") this.#openRequests.delete(node);
		if (kind.startsWith("message")) this.lastMessageUs = atUs;
	}

	#noteLoss(worker: string): void {
		const job = this.jobs.get(worker);
		if (job?.isAcknowledged && !job.isSent) this.lostIds.add(job.message.id);
	}

	#onSent({ node, atUs, fields: { sequence, name, to, inReplyTo }, body }: ListedEvent): void {
		this.#sent.set(`${node} ${sequence}`, body);
		if (inReplyTo === 0) this.#openRequests.set(node, sequence);
		const job = this.jobs.get(node);
		if (name === "db.write" && job !== undefined) job.isSent = true;
		else if (name === "db.write" && inReplyTo !== 0 && isHeld(body)) {
			const [{ key, value }] = (this.#sent.get(`${to} ${inReplyTo}`) as Write).transaction.run;
			if (value === undefined) this.database.delete(key);
			else this.database.set(key, value);
		} else if (name === "queue.receive" && inReplyTo === 0) {
			this.#noteLoss(node);
			this.jobs.delete(node);
		} else if (name === "queue.receive" && body !== null)
			this.deliveries.set((body as Message).id, { ...(body as Message), worker: String(to), atUs });
	}

	#onDelivered({ node, fields: { from, sequence, name, inReplyTo } }: ListedEvent): void {
		if (inReplyTo === 0 || this.#openRequests.get(node) !== inReplyTo) return;
		const body = this.#sent.get(`${from} ${sequence}`);
		const job = this.jobs.get(node);
		if (name === "queue.receive" && body !== null)
			this.jobs.set(node, { message: body as Message, isSent: false, isSaved: false, isAcknowledged: false });
		else if (job === undefined) return;
		else if (name === "queue.acknowledge") job.isAcknowledged = (body as { hasRemoved: boolean }).hasRemoved;
		else if (name === "db.write") {
			job.isSaved = true;
			const { id } = job.message;
			const [{ value }] = (this.#sent.get(`${node} ${inReplyTo}`) as Write).transaction.run;
			this.confirmed.set(id, Math.max(this.confirmed.get(id) ?? 0, isHeld(body) ? Number(value) : 1));
		}
	}
}

const isHeld = (body: unknown): boolean =>
	(body as { answer?: { result: { held: boolean } } }).answer?.result.held === true;

/** The states of a run at times when no message is in transit. */
function* observe(setup: DatabaseSetup): Generator<readonly [CaptionProps, Truth]> {
	const plan = databasePlan(setup);
	const kernel = new Kernel({ plan, seed: 1, executor: new InlineExecutor(registry) });
	const [facts, events, truth] = [new LatestFacts(), new EventList(plan), new Truth()];
	const projection = new Projection(plan, serviceProfiles);
	for (const observer of [facts, events]) kernel.log.observe(observer);
	kernel.log.observe({ onEvent: (words, start, index) => projection.apply(words, start, index) });
	for (let atUs = stepUs; atUs < plan.untilUs; atUs += stepUs) {
		kernel.advance({ untilUs: atUs });
		for (const event of events.events.splice(0)) truth.add(event);
		if (atUs - truth.lastMessageUs < settleUs) continue;
		const cluster = projection.snapshot();
		const props: CaptionProps = {
			plan,
			atUs,
			cluster,
			facts: facts.entries(new Set(plan.names.keys()), 4_000),
			statusOf: (node) => cluster.nodes[node]?.status ?? "down",
			nameOf: ({ name }) => plan.names[name] ?? "",
		};
		yield [props, truth];
	}
	kernel.close();
}

function checkMessages({ name, messages: rows, isLoaded, used, status }: QueueModel, atUs: number, truth: Truth): void {
	if (status === "down") expect(isLoaded).toBe(false);
	if (!isLoaded) return;
	const stored = [...truth.database].flatMap(([key, value]) => (key.startsWith(`${name} `) ? [value as Message] : []));
	const messages = stored
		.sort((a, b) => a.number - b.number)
		.map(({ id, number, deliveries, isDead }) => {
			const last = truth.deliveries.get(id);
			const bootedUs = truth.bootedUs.get(name) ?? 0;
			// A restarted queue hides every message that it may have delivered.
			const sinceUs = atUs - Math.max(bootedUs, last?.atUs ?? 0);
			const isOut = deliveries > 0 && !isDead && sinceUs < visibilityUs;
			const worker = isOut && last !== undefined && last.atUs > bootedUs ? last.worker : null;
			const isExpiring = Math.abs(sinceUs - visibilityUs) < 4 * settleUs;
			return { isExpiring, number, deliveries, state: isDead ? "dead" : isOut ? "delivered" : "waiting", worker };
		});
	expect(used).toBe(messages.length);
	if (messages.some(({ isExpiring }) => isExpiring)) return;
	for (const { kind, count, boxes } of rows) {
		const expected = messages.filter(({ state }) => state === kind);
		expect(count).toBe(expected.length);
		expect(boxes).toMatchObject(expected.slice(0, 8).map((one) => ({ number: one.number, note: labels.note(one) })));
	}
}

const textsOf = (row: Row | undefined): readonly string[] =>
	(row?.boxes ?? []).map(({ number, note }) => `${number} ${note}`.trim()).sort();

function checkEffects({ name, effects: [once, repeated, lost] }: QueueModel, truth: Truth): void {
	const isOwn = (id: string): boolean => id.startsWith(`${name}.`);
	const numberOf = (id: string): string => `${truth.deliveries.get(id)?.number}`;
	const confirmed = [...truth.confirmed].filter(([id]) => isOwn(id));
	const repeats = confirmed.flatMap(([id, times]) => (times > 1 ? [`${numberOf(id)} (${times} times)`] : []));
	expect(textsOf(repeated)).toEqual(repeats.sort());
	expect(textsOf(lost)).toEqual([...truth.lostIds].filter(isOwn).map(numberOf).sort());
	const singles = confirmed.flatMap(([id, times]) => (times === 1 ? [numberOf(id)] : []));
	expect(singles).toEqual(expect.arrayContaining([...textsOf(once)]));
	expect(once?.count).toBeGreaterThanOrEqual(Math.min(1, singles.length));
	for (const id of truth.lostIds) expect(truth.database.has(`done ${id}`)).toBe(false);
}

function checkShelves({ node, name, workers, isLoaded }: QueueModel, shelves: readonly Shelf[], truth: Truth): void {
	const tokensOf = (id: string) => shelves.find(({ place }) => place === id)?.tokens ?? [];
	for (const worker of workers) {
		const job = worker.isAlive ? truth.jobs.get(worker.name) : undefined;
		expect(tokensOf(`job:${worker.node}`).map(({ text }) => text)).toEqual(job ? [`#${job.message.number}`] : []);
	}
	const delivered = [...truth.database]
		.flatMap(([key, value]) => (isLoaded && key.startsWith(`${name} `) ? [value as Message] : []))
		.filter(({ deliveries }) => deliveries > 0)
		.map(({ number, isDead }) => `#${number} ${isDead ? "bad" : "pending"}`);
	for (const { text, state } of tokensOf(`delivered:${node}`)) expect(delivered).toContain(`${text} ${state}`);
	const effects = [...truth.confirmed, ...[...truth.lostIds].map((id) => [id, 0] as const)]
		.filter(([id]) => id.startsWith(`${name}.`))
		.map(([id, times]) => `#${truth.deliveries.get(id)?.number} ${["missing", "held"][times] ?? `×${times} bad`}`);
	const drawn = tokensOf(`effects:${node}`).map(({ text, state }) => `${text} ${state}`);
	expect(effects).toEqual(expect.arrayContaining(drawn));
	const countTroubled = (texts: readonly string[]): number => texts.filter((text) => !text.endsWith("held")).length;
	expect(countTroubled(drawn)).toBe(Math.min(3, countTroubled(effects)));
	expect(drawn.length).toBeGreaterThanOrEqual(Math.min(3, effects.length));
}

/** @returns the texts that it has checked */
function checkPicture(props: CaptionProps, truth: Truth): readonly string[] {
	const queues = readQueues(props);
	const { byNode, whileStopped = byNode, shelves = [] } = captions.read(props);
	for (const queue of queues) {
		checkMessages(queue, props.atUs, truth);
		checkEffects(queue, truth);
		checkShelves(queue, shelves, truth);
		for (const { node, name, status, step, hasMessage } of queue.workers) {
			const job = truth.jobs.get(name);
			expect(name.startsWith(queue.name)).toBe(true);
			if (status === "booting") continue;
			expect(hasMessage).toBe(job !== undefined);
			if (job === undefined) continue;
			const { message, isAcknowledged, isSaved } = job;
			expect(step?.value).toMatchObject({ id: message.id, deliveries: message.deliveries, isAcknowledged });
			if (status === "up") expect(step?.value.times !== null).toBe(isSaved);
			const caption = (status === "down" ? whileStopped : byNode).get(node);
			expect(caption?.text).toMatch(new RegExp(`message ${message.number}$`));
		}
	}
	const texts = [...byNode.values(), ...whileStopped.values()].map(({ text }) => text);
	expect(texts.filter((text) => text.length > 22)).toEqual([]);
	return [...texts, ...listConclusions(props).map(({ text }) => text)];
}

function setUp(workerCount: number, worker: Config, queue: Config, scenario: readonly string[]): DatabaseSetup {
	const nodes = ["p", "q"].flatMap((name) => [
		[name, nodeWith("queue", { visibility: "500ms", deliveriesMax: 2, ...queue })],
		...Array.from({ length: workerCount }, (_, index) => [
			`${name}-worker${index + 1}`,
			nodeWith("queue-worker", { queue: name, ...worker }),
		]),
	]);
	return { shards: { A: 1 }, monitor: null, otherNodes: Object.fromEntries(nodes), scenario, seconds: 4 };
}

const byTime = (a: string, b: string): number => Number.parseInt(a, 10) - Number.parseInt(b, 10);
const appends = (count: number, periodMs: number): readonly string[] =>
	Array.from({ length: count }, (_, index) => `${300 + index * periodMs}ms ask ${index % 3 ? "p" : "q"} append`);

const commands = fc.oneof(
	fc.constantFrom("ask p poison", "ask q append poison"),
	fc
		.tuple(fc.constantFrom("p", "q", "p-worker1", "q-worker1"), fc.constantFrom("", " for 100ms", " for 900ms"))
		.map(([node, end]) => `crash ${node}${end}`),
);

const setups: fc.Arbitrary<DatabaseSetup> = fc
	.record({
		workerCount: fc.constantFrom(1, 2, 10),
		work: fc.constantFrom("150ms", "700ms"),
		acknowledge: fc.constantFrom("after", "before"),
		idempotent: fc.constantFrom("on", "off"),
		capacity: fc.constantFrom(4, 200),
		faults: fc.array(fc.tuple(fc.integer({ min: 300, max: 2_000 }), commands), { minLength: 1, maxLength: 4 }),
	})
	.map(({ workerCount, capacity, faults, ...worker }) => {
		const scenario = [...appends(24, 50), ...faults.map(([atMs, command]) => `${atMs}ms ${command}`)];
		return setUp(workerCount, worker, { capacity }, scenario.sort(byTime));
	});

test("the messages, the workers' steps and the effects are those that the nodes have sent each other", async () => {
	const texts = new Set<string>();
	await fc.assert(
		fc.property(fc.noBias(setups), (setup) => {
			for (const [props, truth] of observe(setup)) for (const text of checkPicture(props, truth)) texts.add(text);
		}),
		{ seed: 1, numRuns: seedCount(20, 300), endOnFailure: true },
	);
	for (const pattern of [/more than once/, /lost/, /is full/, /not delivering/, /dead letter/, /had message/, /failed/])
		expect([...texts]).toContainEqual(expect.stringMatching(pattern));
});

test("the facts of the picture do not grow with the number of messages that took effect once", () => {
	const setup = setUp(1, { work: "2us", acknowledge: "before" }, {}, appends(120, 25));
	const [props, truth] = [...observe(setup)].at(-1) as readonly [CaptionProps, Truth];
	const [queue] = readQueues(props);
	expect(truth.confirmed.size).toBe(120);
	expect(queue?.effects[0]?.boxes.map(({ number }) => number)).toEqual(
		Array.from({ length: 16 }, (_, index) => 65 + index),
	);
	expect(props.facts.filter((fact) => props.nameOf(fact) === "queue.effect" && !fact.removed)).toHaveLength(32);
});
