import { describe, expect, test } from "vitest";
import { EventList } from "../../../../test/support/kernel/event-list.ts";
import { registryOf, tinyPlan } from "../../../../test/support/kernel/tiny-plan.ts";
import { InlineExecutor } from "../../../core/inline-executor.ts";
import { Kernel } from "../../../core/kernel.ts";
import { required } from "../../../shared/errors.ts";
import { storeDefinition } from "../../store/store.ts";
import { shellDefinition } from "../definition.ts";
import { lineTyped } from "../fact-names.ts";
import { readLaptops } from "../view/model.ts";
import { readTranscript } from "../view/transcript.ts";

const registry = registryOf(storeDefinition, shellDefinition);

/** Three servers and a laptop; lines are typed at the given times. */
function type(
	lines: readonly (readonly [atUs: number, line: string])[],
	story: readonly (readonly [number, string])[] = [],
	store = {},
) {
	const server = { services: [{ service: "store", config: store }] };
	const plan = tinyPlan(
		{
			nodes: {
				s1: server,
				s2: server,
				s3: server,
				laptop: { services: [{ service: "shell", config: { patience: "2s" } }] },
			},
			story: [...lines.map(([atUs, line]) => [atUs, `ask laptop ${JSON.stringify(line)}`] as const), ...story].sort(
				([a], [b]) => a - b,
			),
			untilUs: 10_000_000,
		},
		registry,
	);
	const kernel = new Kernel({ plan, seed: 3, executor: new InlineExecutor(registry) });
	const list = new EventList(plan);
	kernel.log.observe(list);
	kernel.advance({ untilUs: plan.untilUs });
	return { list, plan, answers: list.of("answered", "laptop").map(({ body }) => body) };
}

const second = 1_000_000;

describe("a laptop", () => {
	test("saves, lists, opens and deletes a file", () => {
		const { answers } = type([
			[1 * second, "save budget.pdf 40KB"],
			[2 * second, "ls"],
			[3 * second, "open budget.pdf"],
			[4 * second, "rm budget.pdf"],
			[5 * second, "open budget.pdf"],
			[6 * second, "ls"],
		]);
		const checksum = /checksum (\w+)/.exec(String(answers[0]))?.[1];
		expect(answers).toEqual([
			`budget.pdf is saved (40.0 KB, checksum ${checksum})`,
			"budget.pdf  40.0 KB  00:00:01",
			`budget.pdf: 40.0 KB, exactly as it was saved (checksum ${checksum})`,
			"budget.pdf is deleted",
			"file not found: budget.pdf",
			"no files",
		]);
	});

	test('answers ls with "no files" only if there are none that the user means', () => {
		const both = ["budget.pdf", "notes.txt"];
		const cases: readonly (readonly [string, readonly string[]])[] = [
			...["-l", "-la", "*", ".", "/", "./", "~", "..", "*.*"].map((argument) => [argument, both] as const),
			...["*.pdf", "b*t.p?f", "./bud", "/budget.pdf", "'budget.pdf'"].map((one) => [one, ["budget.pdf"]] as const),
			...["*.jpg", "x", "./x", "?.pdf", "*.pd"].map((argument) => [argument, ["no files"]] as const),
			["-R", ["ls has no option -R; usage: ls [PREFIX]"]],
			[">list", ["this shell does not understand >; usage: ls [PREFIX]"]],
		];
		const lines = ["ls -R", "save budget.pdf", "save notes.txt", ...cases.map(([argument]) => `ls ${argument}`)];
		const { answers } = type([...lines, "save -l", "ls -l"].map((line, index) => [second + index * 300_000, line]));
		const [withoutFiles, , , ...lists] = answers.map((answer) =>
			String(answer)
				.replace(/ {2}.*/g, "")
				.split("\n"),
		);
		expect(withoutFiles).toEqual(["no files"]);
		expect(cases.map(([argument], index) => [argument, lists[index]])).toEqual(cases);
		expect(lists.at(-1), "a name that looks like an option is still a prefix").toEqual(["-l"]);
	});

	test("refuses the lines of a Unix user, and the terminal then says how small its shell is", () => {
		const unix = ["ps aux", "kill -9 2", "ls | wc", "open budget.pdf | head", "cat budget.pdf"];
		const lines = ["save budget.pdf", ...unix, "open missing.pdf", "open budget.pdf"];
		const { list, plan } = type(lines.map((line, index) => [(index + 1) * second, line]));
		const latest = new Map(list.facts(lineTyped).map((fact) => [fact.body.key, fact]));
		const [node, name] = [plan.nodes.length - 1, plan.names.indexOf(lineTyped)];
		const facts = [...latest].map(([key, { atUs, body }], index) => ({ node, name, key, index, atUs, value: body }));
		const [laptop] = readLaptops({ plan, facts, nameOf: () => lineTyped });
		const transcript = readTranscript(required(laptop, "the laptop"), { plan, runningSinceUs: 0, askTimesUs: [] });
		expect(transcript.lines.filter(({ isBeyondShell }) => isBeyondShell).map(({ line }) => line)).toEqual(unix);
		expect(transcript.lines.at(-1)?.output).toContain("exactly as it was saved");
	});

	test("still opens its files after a crash of any server", () => {
		for (const dead of ["s1", "s2", "s3"]) {
			const { answers } = type(
				[
					[1 * second, "save budget.pdf"],
					[2 * second + 1, "open budget.pdf"],
				],
				[[2 * second, `crash ${dead}`]],
			);
			expect(answers[1]).toContain("exactly as it was saved");
		}
	});

	test("gets an error in time if two of three servers are down, and its file after a restart", () => {
		const { answers, list } = type(
			[
				[1 * second, "save budget.pdf"],
				[3 * second, "open budget.pdf"],
				[7 * second, "open budget.pdf"],
			],
			[
				[2 * second, "crash s1"],
				[2 * second, "crash s2"],
				[6 * second, "restart s1"],
			],
		);
		expect(answers[1]).toBe("the system did not answer in time; try again");
		expect(answers[2]).toContain("exactly as it was saved");
		expect((list.of("answered", "laptop")[1]?.atUs ?? 0) - 3 * second).toBeLessThanOrEqual(2 * second + 1);
	});

	test("gets an error for impossible requests, and nothing is lost", () => {
		const { answers } = type(
			[
				[1 * second, "save small.txt 10KB"],
				[2 * second, "save huge.bin 10MB"],
				[3 * second, "save second.txt 10KB"],
				[4 * second, "rm nothing"],
				[5 * second, "open small.txt"],
			],
			[],
			{ capacityBytes: 15_000 },
		);
		expect(answers.slice(1, 4)).toEqual([
			"huge.bin is too large: the maximum for one file is 256.0 KB",
			"there is not enough space for second.txt; nothing was changed",
			"file not found: nothing",
		]);
		expect(answers[4]).toContain("exactly as it was saved");
	});

	test("gets an error for an invalid line, which changes nothing", () => {
		const lines: readonly (readonly [string, string])[] = [
			["save", "no file given; usage: save FILE"],
			["save a/b", "this lab has no folders: a name must not contain a slash"],
			[`save ${"n".repeat(300)}`, "the name has 300 characters; the maximum is 255"],
			["save a\u0001b", "the name contains a control character"],
			["save a --copies 2", "save has no options; put a name that begins with -- in quotes"],
			["save a lots", "a size must be a number with B, KB or MB, such as 40KB"],
			['open ""', "the name of the file is empty"],
			["put key", "usage: put KEY VALUE"],
			["run primes 10", 'unknown command "run"; there is save, open, ls, rm, whereis, put, get, date and 2 more'],
			["ls", "no files"],
		];
		const { answers } = type(lines.map(([line], index) => [second + index * 100_000, line] as const));
		expect(answers).toEqual(lines.map(([, answer]) => answer));
	});

	test("can find out where its file is stored", () => {
		const { answers } = type([
			[1 * second, "save budget.pdf"],
			[2 * second, "whereis budget.pdf"],
			[3 * second, "whereis nothing"],
		]);
		expect(answers[1]).toBe(
			"budget.pdf is stored:\n  on at least 2 of these servers: s1, s2, s3\n" +
				"You do not need to know this: the system finds the file by its name.\nAfter a fault, the file can be on other nodes. Its name stays the same.",
		);
		expect(answers[2]).toBe("file not found: nothing");
	});

	test("publishes how long the user waited for an answer", () => {
		const { list } = type([[1 * second, "save budget.pdf"]]);
		const [typed, answered] = list.facts(lineTyped, "laptop");
		expect(typed?.body).toMatchObject({ answer: null, tookUs: 0 });
		expect(answered?.body).toMatchObject({ tookUs: (answered?.atUs ?? 0) - 1 * second });
	});

	test("stores values, shows the time, the help and the typed lines", () => {
		const { answers } = type([
			[1 * second, 'put motto "one system"'],
			[2 * second, "get motto"],
			[3 * second, "get nothing"],
			[4 * second, "date"],
			[5 * second, "history"],
			[6 * second, "help"],
		]);
		expect(answers.slice(0, 4)).toEqual([
			"stored",
			"one system",
			"there is no value for nothing",
			"00:00:04 on this node's clock",
		]);
		expect(answers[4]).toContain("2  get motto");
		expect(answers[5]).toContain("save FILE");
	});
});

test("a command is a single trace, from the laptop to the servers' disks", () => {
	const { list } = type([[1 * second, "save budget.pdf"]]);
	const root = list.of("spanStarted", "laptop").find(({ fields }) => fields.name === "shell.save");
	const within = list
		.of("spanStarted")
		.filter(({ fields }) => fields.traceNode === "laptop" && fields.traceSequence === root?.fields.traceSequence);
	expect(new Set(within.map(({ fields }) => fields.name))).toEqual(
		new Set(["shell.save", "store.session", "store.write", "store.serve"]),
	);
	const messages = list
		.of("messageSent")
		.filter(({ fields }) => fields.traceNode === "laptop" && fields.traceSequence === root?.fields.traceSequence);
	const names = new Set(messages.map(({ fields }) => fields.name));
	for (const name of ["store.run", "raft.append", "raft.appendReply"]) expect(names).toContain(name);
	const finished = list.of("spanFinished").filter(({ fields }) => fields.name === "shell.save");
	expect(finished.map(({ fields }) => fields.status)).toEqual(["ok"]);
});
