/** The one computer gives wiped name servers their votes back, and `df` agrees with what can be saved. */
import { describe, expect, test } from "vitest";
import { OneComputer } from "../../support/services/one-computer.ts";

function withNotes(): OneComputer {
	const computer = new OneComputer();
	computer.run("echo milk > notes.txt");
	return computer;
}

function give(computer: OneComputer, commands: readonly string[], thenSeconds: number): void {
	for (const command of commands) computer.command(command);
	computer.wait(thenSeconds);
}

const replace = (target: string): readonly string[] => ["crash", "wipe", "restart"].map((word) => `${word} ${target}`);

describe("wiped name servers", () => {
	test("every rack can be wiped, one after the other, and then another one can fail", () => {
		const computer = withNotes();
		for (const rack of ["a", "b", "c", "a"]) give(computer, replace(`@rack-${rack}`), 10);
		give(computer, ["crash @rack-b"], 0);
		expect([computer.type("cat notes.txt"), computer.problems]).toEqual(["milk", []]);
	});

	test("one that is wiped while it runs saves its state again", () => {
		const computer = withNotes();
		give(computer, ["wipe names-*"], 1);
		give(computer, ["crash names-*", "restart names-*"], 0);
		expect([computer.type("cat notes.txt"), computer.problems]).toEqual(["milk", []]);
	});

	test("the only intact one does not answer from a log that may be incomplete", () => {
		const computer = withNotes();
		give(computer, ["crash names-c"], 3);
		computer.run("echo eggs > notes.txt");
		give(computer, [...replace("names-a names-b"), "restart names-c"], 10);
		expect(computer.run("cat notes.txt").state).toBe("ioError");
	});
});

describe("df", () => {
	const freeOf = (computer: OneComputer): string | undefined => computer.type("df").split(/\s+/)[5];

	test("shows no free space while the disks are filled", () => {
		const computer = withNotes();
		give(computer, ["fill disk role:worker"], 3);
		expect(computer.type("echo two > b")).toContain("No space left");
		expect(computer.type("df")).toMatch(/^Size +Used +Free\n16MB +5B +0B\n\d+ machines have full disks\.$/);
		give(computer, ["free disk role:worker"], 3);
		expect([computer.type("df"), computer.type("echo two > b")]).toEqual(["Size  Used  Free\n16MB    5B  16MB", ""]);
	});

	test("shows none if only one machine has room, because a save needs two", () => {
		const computer = withNotes();
		give(computer, ["fill disk role:worker", "free disk a1"], 3);
		expect([freeOf(computer), computer.run("echo two > b").isFull]).toEqual(["0B", true]);
	});

	test("agrees with the saves while the user fills the disk, and while removed files leave it", () => {
		const computer = new OneComputer();
		const freeKilobytes = (): number => {
			const [, size, unit] = /([\d.]+)([KM]?)B/.exec(freeOf(computer) ?? "") ?? [];
			return Number(size) * (unit === "M" ? 1_024 : unit === "K" ? 1 : 1 / 1_024);
		};
		let fileCount = 0;
		for (const kilobytes of [1_600, 200, 20]) {
			for (let isFull = false; !isFull;) {
				computer.wait(3);
				const shown = freeKilobytes();
				isFull = computer.run(`lorem ${kilobytes}KB > f${fileCount++}`).isFull === true;
				// df rounds up, and a save makes do with two copies.
				if (isFull) expect(shown).toBeLessThan(1.1 * kilobytes);
				else expect(shown).toBeGreaterThan(kilobytes / 2);
			}
		}
		computer.run("rm *");
		expect(computer.type("df")).toMatch(/16MB +0B +[\d.]+K?B\n.*removed files becomes free a little later\.$/s);
		expect(computer.run("lorem 1600KB > late").isFull).toBe(true);
		computer.wait(40);
		expect(computer.type("df")).toBe("Size  Used  Free\n16MB    0B  16MB");
		expect(computer.run("lorem 1600KB > late").state).toBe("done");
	});
});
