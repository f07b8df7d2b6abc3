/** Python processes in the built program: one digest wherever their steps are computed. */
import { writeFileSync } from "node:fs";
import { afterAll, beforeAll, expect, test } from "vitest";
import { type CliResult, quorate } from "../../support/hosts/cli-process.ts";
import { TempFolder } from "../../support/temp-folder.ts";

const folder = new TempFolder();
afterAll(() => folder.remove());

writeFileSync(
	folder.file("witness.py"),
	`import functools, gc, os, random, time, zlib
from multiprocessing import Pool

@functools.cache
def descend(n):
    return 1 + descend(n - 1) if n else os.cpu_count()

def observe(n):
    kept = [object() for _ in range(1000 * n)]
    time.sleep(random.random())
    return descend(400), id(kept[-1:]), sum(range(200_000)), time.time(), time.process_time(), gc.get_count(), os.urandom(4)

if __name__ == "__main__":
    with Pool(20) as pool:
        seen = pool.map(observe, range(20))
    print("observed", len(seen), zlib.crc32(repr(seen).encode()))
`,
);

const story = [
	'4s ask laptop "save witness.py"',
	'6s ask laptop "python witness.py"',
	"8500ms crash a2 b1 for 2s",
].flatMap((line) => ["--at", line]);
const kibibytesPerSlot = 10 * 1_048_576;

const run = (args: readonly string[], slotCount?: number): Promise<CliResult> =>
	quorate(["run", "one-computer", "--no-scenario", "--attach", "witness.py", "--until", "25s", ...story, ...args], {
		cwd: folder.path,
		...(slotCount === undefined ? {} : { addressKbMax: slotCount * kibibytesPerSlot }),
	});
const digestOf = ({ out }: CliResult): string | undefined => /digest +(\w{64})/.exec(out)?.[1];

let reference: CliResult;
beforeAll(async () => {
	reference = await run(["--executor", "inline"]);
});

test("the pool finishes despite the crashes", () => {
	expect(reference).toMatchObject({ code: 0, out: expect.stringMatching(/answered: observed 20 \d+/) });
	expect(digestOf(reference)).toBeDefined();
});

test("node threads give the same digest", async () => {
	expect(digestOf(await run(["--executor", "threads"]))).toBe(digestOf(reference));
});

test.runIf(process.platform === "linux")("so does a paced run with room for only two memories", async () => {
	const result = await run(["--speed", "100x"], 2);
	expect(result.out + result.err).toContain("on one thread");
	expect(digestOf(result)).toBe(digestOf(reference));
});
