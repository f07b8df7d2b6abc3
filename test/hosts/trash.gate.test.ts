/** Trashed sessions stay intact, in the library's trash and in the system's. */
import { mkdirSync, mkdtempSync, readdirSync, renameSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { basename, join } from "node:path";
import { afterEach, beforeEach, expect, test } from "vitest";
import type { LabClient } from "../../src/contract/client.ts";
import { openSession } from "../../src/main/session-store/reader.ts";
import { nextPush, startRequest, type TestLab, testLab } from "../support/hosts/lab-window.ts";
import { killHosts, startHost } from "../support/hosts/web-host-process.ts";

let folder = "";
let library = "";
/** A folder that stands in for the system's trash. */
let systemTrash = "";
let lab: TestLab | undefined;

beforeEach(() => {
	folder = mkdtempSync(join(tmpdir(), "quorate-trash-"));
	library = join(folder, "library");
	systemTrash = join(folder, "outside");
	for (const path of [library, systemTrash]) mkdirSync(path);
});
afterEach(async () => {
	await lab?.close();
	killHosts();
	rmSync(folder, { recursive: true, force: true });
});

const moveToSystemTrash = async (path: string): Promise<void> => renameSync(path, join(systemTrash, basename(path)));

/** @param kind `own` uses the library's trash folder, `outside` the system's trash */
async function connect(kind: "own" | "outside"): Promise<LabClient> {
	lab = testLab(library, kind === "own" ? {} : { trashFile: moveToSystemTrash });
	const client = lab.connectClient();
	await client.welcome;
	return client;
}

const trashFolder = (kind: "own" | "outside"): string => (kind === "own" ? join(library, ".trash") : systemTrash);
/** Files of the session "lesson" in the library, including sidecar files but not the trash. */
const remainingFiles = (): readonly string[] =>
	readdirSync(library, { recursive: true, encoding: "utf8" }).filter(
		(name) => name.includes("lesson") && !name.startsWith(".trash"),
	);

/** Counts the events of a session and checks that it is undamaged. */
function countEvents(path: string): number {
	const session = openSession(path, { depth: "full" });
	expect(session.damage).toBeNull();
	const count = [...session.events()].length;
	session.close();
	return count;
}

test.each(["own", "outside"] as const)(
	"a session in the trash (%s) is intact, and leaves no files behind",
	async (kind) => {
		const client = await connect(kind);
		const ended = nextPush(client, "run", ({ run }) => run.mode === "ended");
		await client.call("runs.start", startRequest("ping", { session: "lesson", untilUs: 1_000_000 }));
		const { run } = await ended;
		await client.call("sessions.writeLayout", { session: "lesson", text: "{}" });
		await client.call("sessions.trash", { session: "lesson" });
		expect((await client.call("sessions.list", {})).sessions).toEqual([]);
		expect(remainingFiles()).toEqual([]);
		const [file, ...otherFiles] = readdirSync(trashFolder(kind));
		expect([file, otherFiles]).toEqual([expect.stringMatching(/^lesson.*\.quorate$/), []]);
		expect(countEvents(join(trashFolder(kind), file ?? ""))).toBe(run.events);
	},
);

test("a session that the system's trash refuses goes to the library's own", async () => {
	lab = testLab(library, { trashFile: () => Promise.reject(new Error("Failed to move item to trash")) });
	const client = lab.connectClient();
	await client.welcome;
	writeFileSync(join(library, "lesson.quorate"), "content");
	expect(await client.call("sessions.trash", { session: "lesson" })).toEqual({ lacksSystemTrash: true });
	expect(remainingFiles()).toEqual([]);
	expect(readdirSync(trashFolder("own"))).toEqual([expect.stringMatching(/^lesson \d+\.quorate$/)]);
});

test("trashing a killed host's session moves one file with all committed events", async () => {
	const killedHost = await startHost({ library });
	const { run } = await killedHost.client.call(
		"runs.start",
		startRequest("front-door", { speed: 1, session: "lesson" }),
	);
	await killedHost.client.call("runs.watch", { runId: run.id });
	const { run: lastStatus } = await nextPush(
		killedHost.client,
		"status",
		(status) => status.run.committedEvents > 2_000,
	);
	killedHost.child.kill("SIGKILL");
	await killedHost.ended;
	expect(remainingFiles()).toContain("lesson.quorate-lock");

	const client = await connect("outside");
	await client.call("sessions.trash", { session: "lesson" });
	expect(remainingFiles()).toEqual([]);
	expect(readdirSync(systemTrash)).toEqual(["lesson.quorate"]);
	expect(countEvents(join(systemTrash, "lesson.quorate"))).toBeGreaterThanOrEqual(lastStatus.committedEvents);
});
