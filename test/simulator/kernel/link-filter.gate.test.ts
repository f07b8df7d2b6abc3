/** The filter of a link, on the real kernel. */
import { expect, test } from "vitest";
import type { Message, NodeContext, PlainValue } from "../../../src/core/node-api.ts";
import { canonicalLine } from "../../../src/shared/command/command-grammar.ts";
import { service } from "../../support/kernel/tiny-plan.ts";
import { runService } from "../../support/services/service-run.ts";

const matching: readonly PlainValue[] = [4711, 147110, '{"all":[4711]}', { a: [{ b: 4711 }] }, { 4711: true }];
const others: readonly PlainValue[] = [4712, [47, 11], null, "ping"];
const all = [...matching, ...others];

const sender = service("sender", ["note", "chosen", "received"], (ctx: NodeContext) => ({
	on: { note: ({ body }: Message<PlainValue>) => ctx.fact("received", body) },
	ask(line: string): string {
		if (line.startsWith("n")) for (const body of all) ctx.send(line, "note", body);
		else ctx.fact("chosen", { value: Number(line) });
		return "ok";
	},
}));

/** Gives the lines 100 ms apart, and then lets both nodes send all bodies. */
function run(...lines: readonly string[]) {
	const story = [...lines, 'ask n1 "n2"', 'ask n2 "n1"'].map((line, index) => [100_000 * (index + 1), line] as const);
	const result = runService({ definition: sender, count: 2, story, untilUs: 1_000_000 });
	const receivedBy = (node: string) => result.facts("received", node).map(({ body }) => body);
	return { list: result.list, plan: result.kernel.plan, n1: receivedBy("n1"), n2: receivedBy("n2") };
}

test("a filter drops the messages with its digits, in its direction only", () => {
	const { n1, n2, list } = run("set link n1 -> n2 filter 4711");
	expect({ n1, n2 }).toEqual({ n1: all, n2: others });
	expect(list.of("messageDropped").map(({ fields }) => fields.reason)).toEqual(matching.map(() => "command"));
});

test.each(["heal all", "heal n1 n2", "set link n1 n2 filter 0", "set link n1 n2 filter default"])(
	"%s ends a filter",
	(line) => expect(run("set link n1 n2 filter 4711", line)).toMatchObject({ n1: all, n2: all }),
);

test("a trigger takes the filter from the latest fact of any node", () => {
	const rule = "whenever facts chosen >= 1 then set link n1 n2 filter latest chosen value";
	const { n2, plan } = run(rule, 'ask n2 "4712"', 'ask n1 "4711"');
	expect(n2).toEqual(others);
	expect(canonicalLine(rule, plan)).toBe(rule);
	expect(() => canonicalLine("set link n1 n2 filter latest chosem value", plan)).toThrow("chosen");
});

test.each([
	["there is no fact", []],
	["the field is not a whole number", ['ask n1 "1.5"']],
])("a filter from a fact is refused if %s, and the earlier filter stays", (_title, lines) => {
	const { n2, list } = run("set link n1 n2 filter 4711", ...lines, "set link n1 n2 filter latest chosen value");
	expect(n2).toEqual(others);
	expect(list.of("commandRefused")).toHaveLength(1);
});

test("a latency can come from a fact, too", () => {
	const { list } = run('ask n1 "250000"', "set link n1 -> n2 latency latest chosen value");
	const [sent] = list.of("messageSent");
	expect(list.of("messageDelivered").at(-1)?.atUs).toBe(Number(sent?.atUs) + 250_000);
});

test.each(["0", "1.5", "1e15"])("the latency %s from a fact is refused", (value) => {
	const { n2, list } = run(`ask n1 "${value}"`, "set link n1 n2 latency latest chosen value");
	expect(n2).toEqual(all);
	expect(list.of("commandRefused")).toHaveLength(1);
});
