import { describe, expect, test } from "vitest";
import { Philox, wordToRatio } from "../../core/random.ts";
import { KeyPool } from "./key-pool.ts";

const writesPerKey = 16;
const expectedWriteCount = 20_000;

/** Random clients make `writeCount` writes, evenly spread over the time limit. The first client pauses in the middle. */
function simulate(clientCount: number, writeCount: number, { keyCount = 10 } = {}) {
	const generator = new Philox(1);
	let drawCount = 0;
	function ratio(): number {
		generator.draw(0, drawCount++, 0, 0);
		return wordToRatio(generator.w0);
	}
	let elapsedRatio = 0;
	const pools = Array.from(
		{ length: clientCount },
		(_, clientIndex) =>
			new KeyPool({
				keyCount,
				writesPerKey,
				writeCount: expectedWriteCount,
				clientIndex,
				clientCount,
				firstKey: 0,
				random: { chance: (share) => ratio() < share },
				elapsedRatio: () => elapsedRatio,
			}),
	);
	const writes: { readonly client: number; readonly key: number; readonly value: number }[] = [];
	for (let index = 0; index < writeCount; index++) {
		elapsedRatio = index / writeCount;
		const client = Math.floor(ratio() * clientCount);
		const isPaused = client === 0 && elapsedRatio > 0.25 && elapsedRatio < 0.5;
		if (!isPaused) writes.push({ client, ...(pools[client] as KeyPool).nextWrite() });
	}
	return writes;
}

test.each([
	[1, 1_000],
	[3, 2 * expectedWriteCount],
	[50, 5_000],
])("%i clients with %i writes never repeat a value of a key", (clientCount, writeCount) => {
	const writes = simulate(clientCount, writeCount, { keyCount: 3 });
	expect(new Set(writes.map(({ key, value }) => `${key} ${value}`)).size).toBe(writes.length);
	expect(writes.every(({ value }) => value >= 1 && value <= Number.MAX_SAFE_INTEGER)).toBe(true);
});

// In Elle, two successive writes choose the same slot with probability 1/3, and one write in 16 retires its key: 31%.
test.each([
	{ clientCount: 4, writeCount: expectedWriteCount, shareMin: 0.29 },
	{ clientCount: 20, writeCount: expectedWriteCount, shareMin: 0.26 },
	{ clientCount: 4, writeCount: expectedWriteCount / 10, shareMin: 0.2 },
])("$writeCount successive writes of $clientCount clients often have the same key", (load) => {
	const writes = simulate(load.clientCount, load.writeCount);
	const pairs = writes.slice(1).flatMap((write, index) => {
		const previous = writes[index];
		return previous?.client === write.client ? [] : [previous?.key === write.key];
	});
	const share = pairs.filter(Boolean).length / pairs.length;
	expect(share).toBeGreaterThan(load.shareMin);
	expect(share).toBeLessThan(0.35);
});

describe("four clients", () => {
	test.each([200, 2_000, expectedWriteCount])("clients share their keys if they manage %i writes", (writeCount) => {
		const writes = simulate(4, writeCount);
		const byKey = Map.groupBy(writes, ({ key }) => key);
		expect(writes.length / byKey.size).toBeGreaterThan(writesPerKey / 3);
		// A client that has paused joins the others again.
		const late = writes.slice(Math.floor(writes.length * 0.6)).filter(({ client }) => client === 0);
		const shared = late.filter(({ key }) => byKey.get(key)?.some(({ client }) => client !== 0));
		expect(shared.length / late.length).toBeGreaterThan(0.9);
	});

	test("at the expected rate, there are about as many keys as if each got all its writes", () => {
		const keys = new Set(simulate(4, expectedWriteCount).map(({ key }) => key));
		expect(keys.size).toBeLessThan((1.15 * expectedWriteCount) / writesPerKey);
		expect(Math.max(...keys)).toBeLessThan(10_000);
	});
});
