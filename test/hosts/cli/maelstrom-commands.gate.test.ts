// Also runs under Wine.
/** Maelstrom's command lines are parsed, and compiled into the test that they ask for. Nothing runs here. */
import { writeFileSync } from "node:fs";
import { Command } from "commander";
import { afterAll, expect, test } from "vitest";
import { drawNemesisFaults } from "../../../src/engine/faults/nemesis.ts";
import { repairDashes } from "../../../src/main/cli/option-dashes.ts";
import { addTestOptions, type TestFlags } from "../../../src/main/cli/test/test-flags.ts";
import { prepareTest, resolveRequest, type Test } from "../../../src/main/cli/test/test-subject.ts";
import { sha256Hex } from "../../../src/main/files/hash.ts";
import { clientService, readClientConfig } from "../../../src/os/maelstrom/config.ts";
import { challengeOptions, documentedOptions } from "../../support/programs/maelstrom-commands.ts";
import { echoModule } from "../../support/programs/wasm-echo.ts";
import { TempFolder } from "../../support/temp-folder.ts";

const folder = new TempFolder();
afterAll(() => folder.remove());
writeFileSync(folder.file("node.wasm"), echoModule());
writeFileSync(folder.file("node.js"), "export default function () {}");

function prepare(line: string, program: readonly string[] = ["--bin", "program"]): Test {
	const command = addTestOptions(new Command().argument("[file...]").exitOverride());
	const names = command.options.flatMap(({ long }) => long ?? []);
	command.parse(repairDashes([...program, ...line.split(" ")], names).args, { from: "user" });
	return prepareTest(resolveRequest({ args: command.args, flags: command.opts<TestFlags>() }));
}

const serversOf = ({ setup }: Test): readonly string[] =>
	setup.plan.nodes.flatMap(({ name, role }) => (role === "server" ? [name] : []));
const clientsOf = ({ setup }: Test) =>
	setup.plan.nodes
		.flatMap(({ services }) => services)
		.flatMap(({ service, config }) => (service === clientService ? [readClientConfig(config)] : []));

const challenges: readonly string[] = [...new Set(Object.values(challengeOptions).flat())];

test.each([...challenges, ...documentedOptions])("%s", (line) => {
	const given = (name: string): string | undefined => new RegExp(`-${name} (\\S+)`).exec(line)?.[1];
	const prepared = prepare(line);
	const { setup } = prepared;
	expect([...setup.warnings, ...(prepared.notes ?? [])]).toEqual([]);
	const serverCount = Number(given("node-count") ?? given("nodes")?.split(",").length ?? 5);
	expect(serversOf(prepared)).toHaveLength(serverCount);
	const concurrency = given("concurrency") ?? "1n";
	const clients = clientsOf(prepared);
	expect(clients).toHaveLength(Number.parseInt(concurrency, 10) * (concurrency.endsWith("n") ? serverCount : 1));
	expect(clients[0]).toMatchObject({
		workload: given("w"),
		rate: Number(given("rate") ?? 5),
		timeLimitUs: 1e6 * Number(given("time-limit") ?? 60),
		consistencyModels: [given("consistency-models") ?? "strict-serializable"],
		...(given("availability") === "total" && { availability: 1 }),
	});
	expect(setup.spec.seeds).toBe(Number(given("test-count") ?? 1));
	expect(setup.space.kinds).toEqual(given("nemesis")?.split(",") ?? []);
});

test("there are 14 challenges", () => {
	expect(Object.keys(challengeOptions)).toHaveLength(14);
});

test("a module runs in the sandbox with or without --bin, and a script only without it", () => {
	const line = "-w echo --nemesis partition";
	const [named, asBin] = [[], ["--bin"]].map((option) => prepare(line, [...option, folder.file("node.wasm")]));
	expect(asBin!.setup).toEqual({ ...named!.setup, shorten: expect.any(Function) });
	expect(asBin!.setup.spec.seeds).toBe(10);
	expect(asBin!.record).toBeUndefined();
	expect(prepare(line, [folder.file("node.js")]).record).toBeUndefined();
	expect(prepare(line, ["--bin", folder.file("node.js")]).record).toBeDefined();
	expect(() => prepare("-w echo -- --challenge 4", ["--bin", folder.file("node.wasm")])).toThrow("gets no arguments");
});

test("a large test with the default seeds says how to take only one", () => {
	const notesOf = (line: string) => prepare(line, [folder.file("node.wasm")]).notes;
	expect(notesOf(challengeOptions["2"][0])).toEqual([expect.stringContaining("--seeds 1")]);
	expect(notesOf(`${challengeOptions["2"][0]} --test-count 3`)).toEqual([]);
	expect(notesOf(challengeOptions["3c"][0])).toEqual([]);
});

test("the names of all options for nodes are joined, and each node is linked to every other", () => {
	writeFileSync(folder.file("nodes.txt"), "carol\r\n\r\n n7 \n");
	const named = prepare("-w echo -n a --nodes x,y --node b", ["--bin", "p", "--nodes-file", folder.file("nodes.txt")]);
	expect(serversOf(named)).toEqual(["carol", "n7", "x", "y", "a", "b"]);
	expect(named.setup.plan.links).toHaveLength(prepare("-w echo --node-count 6").setup.plan.links.length);
	expect(named.repeatArguments({ seed: 1, faults: [], changedFlags: {} }).join(" ")).toMatch(
		/--nodes x,y --node a --node b --nodes-file /,
	);
	const overridden = prepare("-w echo --nodes a,b --node-count 1");
	expect(serversOf(overridden)).toEqual(["n0"]);
	expect(overridden.notes).toEqual([expect.stringContaining("--node-count overrides")]);
});

test("the options of transactions reach the clients, and are noted where they have no effect", () => {
	const options = "--key-count 2 --max-txn-length 7 --max-writes-per-key 99 --consistency-models PL-3,read-committed";
	expect(clientsOf(prepare(`-w txn-list-append ${options}`))[0]).toMatchObject({
		...{ keys: 2, transactionLength: 7, writesPerKey: 99 },
		consistencyModels: ["serializable", "read-committed"],
	});
	const kafka = prepare(`-w kafka ${options}`);
	expect(clientsOf(kafka)[0]).toMatchObject({ keys: 2, writesPerKey: 99 });
	expect(kafka.notes?.map((note) => note.split(" ")[0])).toEqual(["--consistency-models", "--max-txn-length"]);
	expect(prepare(`-w lin-kv ${options}`).setup.lab).toEqual(prepare("-w lin-kv").setup.lab);
});

test("Jepsen's options for remote computers change nothing, and their values are never printed", () => {
	const login = "--username me --password secret --ssh-private-key id --strict-host-key-checking --no-ssh";
	const { setup, notes = [], repeatArguments } = prepare(`-w echo ${login} --leave-db-running --logging-json`);
	expect(setup.lab).toEqual(prepare("-w echo").setup.lab);
	expect(notes).toHaveLength(7);
	expect([...notes, ...repeatArguments({ seed: 1, faults: [], changedFlags: {} })].join(" ")).not.toContain("secret");
});

test("a dash is repaired only in the name of an option, and not after --", () => {
	const { args, notes } = repairDashes(["\u2014seed", "\u2013other", "--", "\u2013-seed"], ["--seed"]);
	expect(args).toEqual(["--seed", "\u2013other", "--", "\u2013-seed"]);
	expect(notes).toHaveLength(1);
});

test("a seed keeps the lab and the faults that printed commands and published results rely on", () => {
	const { lab, space } = prepare("-w broadcast --latency 10 --nemesis partition --nemesis-interval 2").setup;
	const faults = [1, 2, 3].map((seed) => drawNemesisFaults(space, space.nemesis!, seed));
	expect(sha256Hex(lab.text + JSON.stringify(faults))).toBe(
		"b089ffc8d448b369e8e429673979180c3c7413e0fa267cfb6bf91853a0568c99",
	);
});
