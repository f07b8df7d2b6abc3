import { spawnSync } from "node:child_process";
import { watch } from "node:fs";
import { afterEach, describe, expect, test } from "vitest";
import { Database } from "../../../src/main/database/database.ts";
import type { ActionLog } from "../../../src/teaching/lesson/progress/action-log.ts";
import { type HostProcess, killHosts, startHost } from "../../support/hosts/web-host-process.ts";
import { answer, computerWithAda, copySampleLibrary, newWriter, temporaryFolder } from "./fixtures.ts";

afterEach(killHosts);

const logKey = { learner: "ada", work: null, lesson: "commit" };
const createLearner = ({ client }: HostProcess) => client.call("progress.create", { learner: "ada", people: ["Ada"] });
const append = ({ client }: HostProcess, actions: ActionLog) =>
	client.call("progress.append", { ...logKey, writer: newWriter(), actions });
const readLog = async ({ client }: HostProcess): Promise<ActionLog> => (await client.call("progress.read", logKey)).log;

test("two processes migrate one library and append to one log without losing an entry", async () => {
	const library = temporaryFolder();
	copySampleLibrary(library);
	const hosts = await Promise.all([startHost({ library }), startHost({ library })]);
	const lists = await Promise.all(hosts.map(({ client }) => client.call("progress.list", {})));
	for (const { learners, unreadable } of lists) expect([learners.length, unreadable]).toEqual([2, []]);
	const buildAnswers = (host: number): ActionLog =>
		Array.from({ length: 100 }, (_, index) => answer(String(index), `host-${host}`));
	await Promise.all(
		hosts.map(async (host, index) => {
			await createLearner(host);
			for (const action of buildAnswers(index)) await append(host, [action]);
		}),
	);
	const log = await readLog(hosts[0]);
	for (const host of [0, 1])
		expect(log.filter((action) => "block" in action && action.block === `host-${host}`)).toEqual(buildAnswers(host));
});

test("when a process is killed during a write, the log contains every acknowledged append and no partial append", async () => {
	const computer = computerWithAda();
	for (const writesBeforeKill of [1, 2, 3, 5, 8, 13]) {
		const host = await startHost({ library: computer.folder });
		let acknowledged = await readLog(host);
		let writeCount = 0;
		const watcher = watch(computer.folder, (_, name) => {
			if (name === ".progress.db" && ++writeCount === writesBeforeKill) host.child.kill("SIGKILL");
		});
		const batch = Array.from({ length: 10 }, (_, index) => answer(String(index).repeat(2_000)));
		const appendUntilKilled = async (): Promise<never> => {
			for (;;) acknowledged = (await append(host, batch)).log;
		};
		await expect(appendUntilKilled()).rejects.toMatchObject({ code: "cancelled" });
		await host.ended;
		watcher.close();
		expect([acknowledged, [...acknowledged, ...batch]]).toContainEqual(computer.log("ada"));
	}
});

test("while an append waits for another program's database lock, the host still answers other calls", async () => {
	const computer = computerWithAda();
	const host = await startHost({ library: computer.folder });
	await readLog(host);
	const lockHolder = Database.open(computer.databasePath, "write");
	lockHolder.execute("BEGIN EXCLUSIVE");
	const pendingAppend = append(host, [answer("second")]);
	expect((await host.client.call("labs.list", {})).labs).not.toEqual([]);
	lockHolder.close();
	expect((await pendingAppend).log).toEqual([answer("first"), answer("second")]);
});

const wrapper = ["unshare", "--user", "--map-root-user", "--mount"];
const canMount =
	process.platform === "linux" &&
	spawnSync("unshare", [...wrapper.slice(1), "sh", "-ec", "mount -t tmpfs tmpfs /mnt"]).status === 0;

describe.skipIf(!canMount)("with the library in a private mount namespace", () => {
	test("a read-only library can be read and exported, but rejects appends", async () => {
		const setupScript =
			'mount --bind "$QUORATE_LIBRARY" "$QUORATE_LIBRARY"; mount -o remount,bind,ro "$QUORATE_LIBRARY"';
		const host = await startHost({ library: computerWithAda().folder, wrapper, setupScript });
		await expect(append(host, [answer("second")])).rejects.toThrow("is read-only");
		expect(await readLog(host)).toEqual([answer("first")]);
		expect(await host.client.call("progress.export", { learner: "ada", name: "Ada.json" })).toHaveProperty("ticket");
	});

	test("an append fails when the disk is full, and the log stays intact", async () => {
		const host = await startHost({
			library: temporaryFolder(),
			wrapper,
			setupScript: 'mount -t tmpfs -o size=256k tmpfs "$QUORATE_LIBRARY"',
		});
		await createLearner(host);
		await append(host, [answer("first")]);
		await expect(append(host, Array(50).fill(answer("x".repeat(8_000))))).rejects.toMatchObject({ code: "disk-full" });
		expect((await append(host, [answer("second")])).log).toEqual([answer("first"), answer("second")]);
	});
});
