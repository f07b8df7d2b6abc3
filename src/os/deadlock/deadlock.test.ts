import { describe, expect, test } from "vitest";
import { runService, type ServiceRun, type ServiceRunOptions } from "../../../test/support/services/service-run.ts";
import { readDeadlockConfig } from "./config.ts";
import { deadlockDefinition } from "./deadlock.ts";
import { EdgeChaser, type Probe, type Waiting } from "./edge-chasing.ts";
import { deadlockFound } from "./fact-names.ts";
import { Lock } from "./lock-table.ts";

/**
 * Member i has locked resource i and waits for resource i + 1, which member i + 1 has locked; the last one waits for
 * the first.
 */
function ringOf(length: number) {
	const queue: { to: number; probe: Probe }[] = [];
	const found: { member: number; length: number }[] = [];
	let sent = 0;
	const waitings = Array.from(
		{ length },
		(_, member): Waiting => ({ wait: 1, resource: (member + 1) % length, holder: (member + 1) % length }),
	);
	const chasers = waitings.map(
		(_, member) =>
			new EdgeChaser(member, {
				send: (to, probe) => {
					sent++;
					queue.push({ to, probe });
				},
				found: (ring) => found.push({ member, length: ring }),
			}),
	);
	const begin = (member: number, broken = -1) => {
		chasers[member]?.begin(waitings[member] as Waiting);
		for (let next = queue.shift(); next !== undefined; next = queue.shift()) {
			chasers[next.to]?.receive(next.probe, {
				holds: new Set([next.to]),
				waiting: next.to === broken ? null : (waitings[next.to] as Waiting),
			});
		}
	};
	return { begin, found, sent: () => sent };
}

describe("edge chasing", () => {
	test.each([2, 3, 5, 20])(
		"a cycle of %i members is detected by the highest one, with one probe for each edge",
		(length) => {
			const ring = ringOf(length);
			ring.begin(length - 1);
			expect(ring.found).toEqual([{ member: length - 1, length }]);
			expect(ring.sent()).toBe(length);
		},
	);

	test("if all start, only one detects the cycle, with at most n(n+1)/2 probes", () => {
		const ring = ringOf(5);
		for (let member = 0; member < 5; member++) ring.begin(member);
		expect(ring.found).toEqual([{ member: 4, length: 5 }]);
		expect(ring.sent()).toBeLessThanOrEqual(15);
	});

	test("a probe stops at a member that does not wait", () => {
		const ring = ringOf(5);
		ring.begin(4, 2);
		expect(ring.found).toEqual([]);
	});

	test("a probe about a released resource is ignored", () => {
		const found: number[] = [];
		const chaser = new EdgeChaser(1, { send: () => found.push(0), found: (length) => found.push(length) });
		const waiting: Waiting = { wait: 1, resource: 0, holder: 0 };
		chaser.receive({ initiator: 3, wait: 1, resource: 1, hops: 2 }, { holds: new Set(), waiting });
		chaser.receive({ initiator: 1, wait: 9, resource: 1, hops: 2 }, { holds: new Set([1]), waiting });
		expect(found).toEqual([]);
	});
});

test("a lock is granted in the order of requests, and waiting members learn who has it", () => {
	const said: string[] = [];
	const lock = new Lock({
		grant: (member) => said.push(`grant ${member}`),
		holder: (member, _wait, holder) => said.push(`${member} waits for ${holder}`),
	});
	lock.request(1, 1);
	lock.request(2, 1);
	lock.request(3, 1);
	lock.release(1);
	lock.release(3);
	lock.release(2);
	expect(said).toEqual(["grant 1", "2 waits for 1", "3 waits for 1", "grant 2", "3 waits for 2"]);
	expect(lock.holder).toBeNull();
});

const seeds = [1, 2, 3, 4, 5];

function run(options: Partial<ServiceRunOptions>): ServiceRun {
	return runService({
		definition: deadlockDefinition,
		count: 5,
		physics: { jitter: { kind: "uniform", maxUs: 3_000 }, fifo: true },
		untilUs: 20_000_000,
		...options,
	});
}

const done = (result: ServiceRun) =>
	[1, 2, 3, 4, 5].reduce((sum, number) => sum + (result.inspect(`n${number}`).done as number), 0);

test.each([2, 3])(
	"members that need %i resources get into deadlocks, detect them, and finish all tasks",
	(resources) => {
		for (const seed of seeds) {
			const result = run({ seed, config: { resources, patience: "60ms" } });
			expect(result.exceptions).toEqual([]);
			expect(result.facts(deadlockFound).length).toBeGreaterThan(0);
			for (const name of ["noneImagined", "noneLeft", "probesAsInTheBook"])
				expect(`${name}: ${result.violationOf(`deadlock.${name}`)}`).toBe(`${name}: null`);
			expect(done(result)).toBe(100);
		}
	},
);

test("no deadlock is reported wrongly in 15 busy runs", () => {
	for (let seed = 1; seed <= 15; seed++) {
		const result = run({
			seed,
			config: { think: "0us", hold: "5ms", patience: "20ms", resources: 3 },
			untilUs: 2_000_000,
		});
		expect(`seed ${seed}: ${result.violationOf("deadlock.noneImagined")}`).toBe(`seed ${seed}: null`);
	}
});

test("locking resources in ascending order prevents deadlocks (Havender 1968)", () => {
	for (const seed of seeds) {
		const result = run({ seed, config: { lockOrder: "ascending", detector: "off" } });
		expect(result.violationOf("deadlock.noneLeft")).toBeNull();
		expect(done(result)).toBe(100);
	}
});

describe("each rule is needed", () => {
	test("without detection, deadlocks remain", () => {
		for (const seed of seeds)
			expect(run({ seed, config: { detector: "off" } }).violationOf("deadlock.noneLeft")).not.toBeNull();
	});

	test("with `detector: timeout`, some deadlocks are reported wrongly", () => {
		for (const seed of seeds)
			expect(
				run({ seed, config: { detector: "timeout", patience: "30ms" } }).violationOf("deadlock.noneImagined"),
			).not.toBeNull();
	});
});

test("an invalid configuration is refused with what was expected", () => {
	expect(() => readDeadlockConfig({ detector: "probe" })).toThrow(
		"deadlock: detector must be one of probes, timeout, off",
	);
});
