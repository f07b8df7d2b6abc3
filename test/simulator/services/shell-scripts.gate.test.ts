/** Lists, loops and scripts on the cluster of the lab one-computer. Each test also asks the invariant. */
import { expect, test } from "vitest";
import { OneComputer } from "../../support/services/one-computer.ts";
import { entriesOf, waitUntil, withFiles } from "../../support/services/own-programs.ts";

test("time measures each round of a loop, and the output appears while the loop runs", () => {
	const computer = new OneComputer();
	computer.type("ls");
	computer.send("for j in 1 2 4; do time primes 1000000 -j $j; done");
	waitUntil(computer, () => entriesOf(computer).at(-1)?.printed?.includes("real") === true);
	expect(computer.isBusy).toBe(true);
	waitUntil(computer, () => !computer.isBusy);
	const { answer = "", tookUs = 0 } = computer.answers.at(-1) ?? {};
	expect(answer).toMatch(/^(there are 78,?498 primes up to 1,?000,?000\n\nreal\t0m\d+\.\d{3}s\n?){3}$/);
	const seconds = [...answer.matchAll(/0m([\d.]+)s/g)].map(([, text]) => Number(text));
	expect(seconds).toEqual(seconds.toSorted((a, b) => b - a));
	expect(seconds.reduce((sum, each) => sum + each)).toBeCloseTo(tookUs / 1e6, 1);
	expect(computer.problems).toEqual([]);
});

test("Ctrl+C ends a whole loop and its process, and keeps what the line has done", () => {
	const computer = new OneComputer();
	computer.send("mkdir d; cd d; for i in 1 2 3; do echo $i >> f; primes 200000000; done; echo end > g");
	computer.wait(15);
	computer.send("^C");
	computer.wait(0.1);
	expect(computer.answers.at(-1)).toMatchObject({ state: "interrupted", answer: "^C" });
	expect(computer.type("echo $? $i $PWD; ls; cat f; ps")).toBe("130 1 /d\nf\n1\nPID  CORES  DONE  COMMAND");
	expect(computer.problems).toEqual([]);
});

test("Ctrl+C ends a loop that needs no other machine", () => {
	const computer = new OneComputer();
	computer.wait(1);
	computer.send("for i in $(seq 4000); do x=$i; done");
	computer.wait(0.5);
	computer.send("^C");
	expect(Number(computer.type("echo $x"))).toBeGreaterThan(100);
	expect(Number(computer.type("echo $x"))).toBeLessThan(1_000);
	expect(computer.problems).toEqual([]);
});

test("wait prints the results of its line's processes before the next command", () => {
	const computer = new OneComputer();
	const line = "for n in 10 100; do primes $n & done; collatz 900000 & kill $!; wait; echo end";
	expect(computer.type(line).split("\n")).toEqual([
		...["[1]", "[2]", "[3]", "there are 4 primes up to 10", "there are 25 primes up to 100"],
		...["[3] Terminated  collatz 900000", "end"],
	]);
	computer.wait(2);
	expect(computer.answers.filter(({ isResult }) => isResult)).toEqual([]);
	expect(computer.problems).toEqual([]);
});

test("processes in the background outlive their line, also if Ctrl+C ends it", () => {
	const computer = new OneComputer();
	computer.type("ls");
	computer.send("primes 2000000 & primes 3000000 & sleep 100");
	computer.wait(1.5);
	computer.send("^C");
	computer.type("wait");
	expect(computer.answers.flatMap(({ isResult, answer }) => (isResult ? [answer.split("\n")[0]] : []))).toEqual([
		"[1] Done  primes 2000000",
		"[2] Done  primes 3000000",
	]);
	expect(computer.problems).toEqual([]);
});

test("a failure that only the cluster knows has a status, and goes to the standard error", () => {
	const computer = new OneComputer();
	expect(computer.type("kill 7 2> err || echo failed; cat err")).toBe("failed\nkill: 7: No such process");
	expect(computer.problems).toEqual([]);
});

test("a Python program takes part in redirections, lists and scripts", () => {
	const program = [
		"import sys",
		"print('out', input(), flush=True)",
		"print('err', file=sys.stderr, flush=True)",
		"open('log', 'a').write('ran\\n')",
		"print('last')",
		"sys.exit(3)",
	].join("\n");
	const script =
		'echo "$1" > in\npython p.py < in 2> e\necho status $?\npython p.py > all 2>&1 <<END || cat e all log\n$2\nEND\n';
	const computer = withFiles({ "p.py": program, "s.sh": script });
	expect(computer.type("sh s.sh one two").split("\n")).toEqual([
		...["out one", "last", "status 3"],
		...["err", "out two", "err", "last", "ran", "ran"],
	]);
	expect(computer.problems).toEqual([]);
});

test("a crash of the laptop in a loop leaves a beginning of its changes, and no variable", () => {
	const computer = new OneComputer();
	computer.type("ls");
	computer.send("for i in $(seq 20); do date > $i; done");
	computer.wait(2);
	computer.command("crash laptop");
	computer.command("restart laptop");
	computer.wait(1);
	const names = computer.type("ls | sort -n; echo x$i").split("\n");
	expect(names).toEqual([...names.slice(0, -1).map((_, index) => String(index + 1)), "x"]);
	expect(names.length).toBeGreaterThan(2);
	expect(names.length).toBeLessThan(21);
	expect(computer.problems).toEqual([]);
});

test.each([
	["appends", "for n in 'abc':\n    f.write(n)\n    f.flush()", "abc"],
	[
		"overwrites",
		"for n in ['long text', 'ab', 'c']:\n    f.seek(0)\n    f.write(n)\n    f.flush()\nf.truncate(4)",
		"cbng",
	],
])("Ctrl+C keeps what a program that %s has flushed", (_, code, text) => {
	const program = `f = open('log', 'w')\n${code}\nprint('ready')\nwhile True: pass\n`;
	const computer = withFiles({ "p.py": program });
	computer.send("python p.py");
	waitUntil(computer, () => entriesOf(computer).at(-1)?.printed === "ready\n");
	computer.send("^C");
	expect(computer.type("cat log")).toBe(text);
	expect(computer.problems).toEqual([]);
});
