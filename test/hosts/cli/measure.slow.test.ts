/** `quorate measure` against theory, on built-in labs and on labs as a user writes them. */
import { readFileSync, writeFileSync } from "node:fs";
import { afterAll, expect, test } from "vitest";
import { record, runCli } from "../../support/hosts/command-line.ts";
import { TempFolder } from "../../support/temp-folder.ts";

const folder = new TempFolder();
afterAll(() => folder.remove());

function write(name: string, content: string): string {
	writeFileSync(folder.file(name), content);
	return folder.file(name);
}

async function measure(...args: readonly string[]) {
	const path = folder.file("runs.csv");
	const { code, out, err } = await runCli(["measure", ...args, "--threads", "1", "--out", path, "--force"]);
	expect({ code, err }).toEqual({ code: 0, err: "" });
	const [headings = [], ...rows] = readFileSync(path, "utf8")
		.trim()
		.split("\r\n")
		.map((line) => line.split(","));
	/** The mean of a column over the runs with one count. */
	const mean = (heading: string, count: number): number => {
		const values = rows.filter(([first]) => first === String(count)).map((row) => row[headings.indexOf(heading)]);
		return values.reduce((sum, value) => sum + Number.parseFloat(value ?? ""), 0) / values.length;
	};
	const speedUps = [...out.matchAll(/^\d+ +([\d.]+)× +\S+ to \S+ +([\d.]+)×/gm)].map(([, measured, ideal]) => ({
		measured: Number(measured),
		ideal: Number(ideal),
	}));
	return { out, mean, speedUps };
}

function expectWithin(value: number, expected: number, tolerance: number): void {
	expect(Math.abs(value - expected), `${value} against ${expected}`).toBeLessThan(tolerance);
}

test("a program with a known serial part follows Amdahl's law, over the cores that its pool gets", async () => {
	const [serialSeconds, parallelSeconds] = [40, 210];
	const program = `import time
from multiprocessing import Pool

def work(n):
    time.sleep(${parallelSeconds} / 21)
    return n * n

if __name__ == "__main__":
    time.sleep(${serialSeconds})
    with Pool() as pool:
        print(sum(pool.map(work, range(21), chunksize=1)))
`;
	const { out, mean, speedUps } = await measure(
		...["one-computer", "--machines", "1,2,4,11", "--seeds", "1", "--line", "python amdahl.py"],
		...["--before", "save amdahl.py", "--attach", write("amdahl.py", program)],
	);
	const serialShare = serialSeconds / (serialSeconds + parallelSeconds);
	for (const [position, machines] of [1, 2, 4, 11].entries()) {
		// The main process keeps one of the cores.
		const workers = 2 * machines - 1;
		const amdahl = 1 / (serialShare + (1 - serialShare) / workers);
		// Starting the program and its workers takes a few seconds more.
		expectWithin(mean("time (us)", machines) / 1e6, serialSeconds + parallelSeconds / workers + 2.5, 2.5);
		expectWithin(speedUps[position]?.measured ?? 0, amdahl, 0.08 * amdahl);
		expect(speedUps[position]?.ideal).toBe(workers);
	}
	expectWithin(mean("time on at most one core (us)", 11) / 1e6, serialSeconds + 2.5, 2.5);
	expect(out).toContain("All runs gave the same answer.");
});

test("a session's line is measured with the session's files, in its directory, and stays below the ideal", async () => {
	const session = folder.file("class.quorate");
	const lines = ["mkdir texts", "cd texts", "lorem 192KB > book.txt", "wc book.txt", "cd /"];
	const story = lines.flatMap((line, index) => ["--at", `${4 + index}s ask laptop "${line}"`]);
	await record(session, ["one-computer", "--variant", "no-faults", "--until", "20s", ...story]);
	const { out, speedUps } = await measure(session, "--machines", "1,2,6,18", "--seeds", "1");
	expect(out).toContain("the time of “wc book.txt”");
	expect(speedUps.map(({ ideal }) => ideal)).toEqual([1, 2, 6, 18]);
	for (const { measured, ideal } of speedUps) expect(measured).toBeLessThanOrEqual(ideal);
	// Twelve blocks keep at most six machines busy.
	expect(speedUps[2]?.measured).toBeGreaterThan(3);
	expectWithin(speedUps[3]?.measured ?? 0, speedUps[2]?.measured ?? 0, 1);
	const early = await measure(session, "--machines", "1", "--seeds", "1", "--line", "wc book.txt", "--until", "5.9s");
	expect(early.out).toContain("The line fails.");
});

test("mapreduce can use every core, and gives the same answer on any number of machines", async () => {
	const mapper = write("mapper.py", "import sys\nfor line in sys.stdin:\n    print(len(line) % 3)\n");
	const reducer = write("reducer.py", "import sys\nprint(len(sys.stdin.readlines()))\n");
	const before = ["save mapper.py", "save reducer.py", "lorem 128KB > book.txt"].flatMap((line) => ["--before", line]);
	const { out, speedUps } = await measure(
		...["one-computer", "--machines", "1,4", "--seeds", "1", "--line", "mapreduce mapper.py reducer.py book.txt"],
		...[...before, "--attach", mapper, "--attach", reducer],
	);
	expect(speedUps[1]?.ideal).toBe(4);
	expect(speedUps[1]?.measured).toSatisfy((speedUp) => speedUp > 1.5 && speedUp <= 4);
	expect(out).toContain("All runs gave the same answer.");
});

test("the headline claims no speed-up for one task, and no equal answers for a file that depends on the cores", async () => {
	const options = ["one-computer", "--machines", "1,4", "--seeds", "2"];
	expect((await measure(...options, "--line", "primes 200000")).out).toContain("4 machines are about as fast as one.");
	const program = write("cores.py", "import os\nopen('cores.txt', 'w').write(str(os.cpu_count()))\n");
	const { out } = await measure(
		...options,
		"--line",
		"python cores.py",
		"--before",
		"save cores.py",
		"--attach",
		program,
	);
	expect(out).toContain("The runs did not all give the same answer.");
});

test.each([
	["one-computer", 20],
	["three-copies", 50],
])(
	"in %s, a read fails as often as all copies are down, with machines down %i percent of the time",
	async (lab, down) => {
		const { mean } = await measure(lab, "--copies", "1..3", "--down", String(down));
		// About three standard errors: five runs have some 500 independent looks at a machine.
		for (const copies of [1, 2, 3]) {
			const allDown = (down / 100) ** copies;
			expectWithin(1 - mean("availability", copies), allDown, 3 * Math.sqrt((allDown * (1 - allDown)) / 500));
		}
	},
);

/** As the editor writes a sketch: single nodes, and lists of names. */
const sketch = (server: string): string => `format: 1
id: shop
title: Shop
shows: A sketch.
duration: 10s
nodes:
  - { name: visitors, role: client, services: [{ service: crowd, config: { target: balancer, timeout: 1min } }] }
  - name: balancer
    role: balancer
    services:
      - service: balancer
        config: { servers: [web-1, web-2], maxUtilisation: "off", outstandingWork: 1h, tryTimeout: 1min, healthPeriod: 1h }
  - { name: web-1, role: web, services: [{ service: web-server, config: ${server} }] }
  - { name: web-2, role: web, services: [{ service: web-server, config: ${server} }] }
  - { name: web-3, role: database, services: [{ service: db-server }] }
links:
  - { between: [visitors, balancer], latency: 1ms }
  - { between: [balancer, web-1], latency: 1ms }
  - { between: [balancer, web-2], latency: 1ms }
  - { between: [[web-1, web-2], web-3], latency: 1ms }
scenario:
  - 1s crash web-2
`;

/**
 * The mean time in a G/M/1 queue whose arrivals are every `servers`-th one of a Poisson process, as with round robin.
 * For one server it is M/M/1's 1 / (μ − λ).
 */
function roundRobinSeconds({ rate, serviceRate, servers }: Record<"rate" | "serviceRate" | "servers", number>): number {
	let root = 0;
	for (let step = 0; step < 1_000; step++) root = (rate / (rate + serviceRate * (1 - root))) ** servers;
	return 1 / (serviceRate * (1 - root));
}

test("visitors of a sketched lab wait as long as queueing theory says", async () => {
	const lab = write("shop.yaml", sketch("{ meanWork: 20ms, shape: exponential }"));
	const { mean } = await measure(lab, "--servers", "1,2,3,5", "--rate", "30", "--seeds", "6");
	const networkSeconds = 0.004;
	for (const servers of [1, 2, 3, 5]) {
		const expected = roundRobinSeconds({ rate: 30, serviceRate: 50, servers });
		expectWithin(mean("mean wait (us)", servers) / 1e6 - networkSeconds, expected, 0.08 * expected);
	}
});

test("too few servers lose the visits beyond their capacity, and the headline names the first number that is enough", async () => {
	const card = ["--free-play", "--set", "ratePerSecond=100", "--set", "meanWork=18ms"];
	const { out, mean } = await measure("front-door", ...card, "--servers", "3..8", "--rate", "290", "--seeds", "2");
	// A server may be busy for 80% of the time.
	const capacity = 0.8 / 0.018;
	for (const servers of [3, 4, 5])
		expectWithin(mean("share of failed visits", servers), 1 - (servers * capacity) / 290, 0.05);
	expect(out).toContain("290 visitors a second need 7 servers.");
});

test.each([
	[["ping"], "None of Measure’s questions fits this lab"],
	[["front-door", "--copies", "2"], "cannot be measured with different numbers of copies"],
	[["one-computer", "--copies", "2", "--machines", "2"], "either the machines or the copies"],
	[["one-computer", "--machines", "1,19"], "whole numbers from 1 to 18"],
	[["front-door", "--servers", "1..99999999999"], "at most 16 points"],
	[["front-door", "--rate", "1e9"], "at most 20,000"],
])("%j is refused", async (args, message) => {
	expect(await runCli(["measure", ...args])).toMatchObject({ code: 2, err: expect.stringContaining(message) });
});
