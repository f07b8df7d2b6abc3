/** Commands with many arguments or deep paths in the lab one-computer. The durations are in simulation time. */
import { expect, test } from "vitest";
import { OneComputer, secondUs } from "../../support/services/one-computer.ts";

function secondsOf(computer: OneComputer, line: string, answer = ""): number {
	const answered = computer.run(line);
	expect([line, answered.answer]).toEqual([line, answer]);
	return answered.tookUs / secondUs;
}

function startedComputer(): OneComputer {
	const computer = new OneComputer();
	computer.type("touch first; rm first");
	return computer;
}

test("mkdir -p takes the same time for each level", () => {
	const computer = startedComputer();
	const ten = secondsOf(computer, `mkdir -p ${"a/".repeat(10)}`);
	const eighty = secondsOf(computer, `mkdir -p ${"b/".repeat(80)}`);
	expect(ten).toBeLessThan(4);
	expect(eighty).toBeLessThan(9 * ten);
	expect(computer.type("find b -type d | wc -l")).toBe("80");
	expect(computer.problems).toEqual([]);
});

test("commands look up 500 files together, and rm removes them in a few transactions", () => {
	const computer = startedComputer();
	computer.type("mkdir d; for i in $(seq 500); do echo $i > $i.txt; done");
	for (const [line, answer] of [
		["wc *.txt", "wc: the files have more than 400 blocks together"],
		["grep 7 *.txt", "grep: the files have more than 400 blocks together"],
		["ls *.txt > /dev/null", ""],
		["chmod +x *.txt", ""],
		["find *.txt -name 77.txt", "77.txt"],
	] as const)
		expect(secondsOf(computer, line, answer), line).toBeLessThan(2);
	computer.type("mv 1?.txt d");
	expect(secondsOf(computer, "rm -r *.txt d")).toBeLessThan(6);
	expect(computer.type("find")).toBe(".");
	expect(computer.type("df")).toMatch(/ 0B /);
	expect(computer.problems).toEqual([]);
});

test("Ctrl+C in the middle of moving a directory loses no file", () => {
	const computer = startedComputer();
	computer.type("mkdir -p a/b; for i in $(seq 9); do echo $i > a/b/$i; done");
	computer.send("mv a c");
	computer.wait(2);
	computer.send("^C");
	computer.wait(2);
	expect(computer.type("find . -type f | cut -d / -f 2 | uniq")).toBe("a\nc");
	expect(computer.type("cat */b/* | sort | tr -d '\\n'")).toBe("123456789");
	expect(computer.problems).toEqual([]);
});
