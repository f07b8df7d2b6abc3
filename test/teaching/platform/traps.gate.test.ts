// Also runs under Wine.
/** The ways in which a learning platform loses work, one at a time. */
import { existsSync, writeFileSync } from "node:fs";
import { join } from "node:path";
// @ts-expect-error The package's types declare a default export, but its code has only this one.
import { Scorm2004API } from "scorm-again/scorm2004";
import { expect, test } from "vitest";
import { findWarning } from "../../../src/renderer/app/platform.ts";
import { launch } from "../../../src/teaching/platform/scorm.ts";
import { copyFolder } from "../../support/copy-folder.ts";
import { answer, Computer } from "../progress/fixtures.ts";
import { Device } from "./device.ts";
import { FakePlatform } from "./fake-platform.ts";
import { incompressibleText } from "./samples.ts";

const [first, second] = [answer("first", "a"), answer("second", "b")];

async function begin(): Promise<{ platform: FakePlatform; device: Device }> {
	const platform = new FakePlatform();
	return { platform, device: await new Device(platform).open() };
}

const logOnNewDevice = async (platform: FakePlatform) => (await new Device(platform).open()).log("quiz");

test("the student has the platform's name, and another device continues the work", async () => {
	const { platform, device } = await begin();
	await device.wait();
	expect([device.visit.learners.current?.people, device.status]).toEqual([["Test Student"], "noWork"]);
	await device.append("quiz", [first]);
	await device.visit.sync.settled;
	expect([device.status, platform.suspendData]).toEqual(["pending", ""]);
	await device.close();

	platform.name = "Test Student-Married";
	const other = await new Device(platform).open();
	await other.wait();
	expect(await other.log("quiz")).toEqual([first]);
	expect(other.visit.learners.current).toMatchObject({ people: ["Test Student-Married"], lesson: "quiz" });
});

test("a visit without new work writes nothing, and keeps the data for the next one", async () => {
	const { platform, device } = await begin();
	await device.work("quiz", [first]);
	await device.open();
	await device.wait();
	expect(device.status).toBe("unchanged");
	await device.close({ isKilled: true });
	expect([platform.writeCount, await logOnNewDevice(platform)]).toEqual([1, [first]]);
});

test("offline work is not called sent, and is sent when the connection returns", async () => {
	const { platform, device } = await begin();
	device.setOnline(false);
	await device.work("quiz", [first]);
	expect([device.status, platform.suspendData]).toEqual(["offline", ""]);
	device.setOnline(true);
	await device.wait();
	expect([device.status, await logOnNewDevice(platform)]).toEqual(["sent", [first]]);
});

test("after the login has expired, the page says so, and a reload sends the work", async () => {
	const { platform, device } = await begin();
	platform.expireLogin();
	await device.work("quiz", [first]);
	await device.append("quiz", [second]);
	await device.visit.sync.settled;
	expect(device.status).toBe("refused");
	await device.open();
	await device.wait();
	expect([device.status, await logOnNewDevice(platform)]).toEqual(["sent", [first, second]]);
});

test("a refused commit is tried again without a further change, until it succeeds", async () => {
	const { platform, device } = await begin();
	platform.isDown = true;
	await device.work("quiz", [first]);
	expect(device.status).toBe("refused");
	platform.isDown = false;
	await device.wait(40);
	platform.commitCount = 0;
	await device.wait(600);
	expect([device.status, platform.commitCount, await logOnNewDevice(platform)]).toEqual(["sent", 0, [first]]);
});

test.each(["refusals", "being offline", "sleep"])(
	"work that is unsent after a minute of %s never overwrites another device's, and the next visit merges both",
	async (obstacle) => {
		const { platform, device } = await begin();
		platform.isDown = obstacle === "refusals";
		device.setOnline(obstacle !== "being offline");
		await device.append("quiz", [first]);
		await device.visit.sync.settled;
		if (obstacle === "sleep") device.computer.nowMs += 60_000;
		else await device.wait(60);

		platform.isDown = false;
		await (await new Device(platform).open()).work("quiz", [second]);
		device.setOnline(true);
		await device.wait(40);
		expect(device.status).toBe("stopped");
		await device.close();
		expect(await logOnNewDevice(platform)).toEqual([second]);

		await (await device.open()).wait();
		expect(new Set(await logOnNewDevice(platform))).toEqual(new Set([first, second]));
	},
);

test("new work is sent after the page has stopped trying", async () => {
	const { platform, device } = await begin();
	platform.isDown = true;
	await device.append("quiz", [first]);
	await device.wait(600);
	platform.isDown = false;
	await device.work("quiz", [second]);
	expect([device.status, await logOnNewDevice(platform)]).toEqual(["sent", [first, second]]);
});

test("refused commits of the launch and of completion are tried again", async () => {
	const platform = Object.assign(new FakePlatform(), { isDown: true });
	const device = await new Device(platform).open({ reportsCompletion: true });
	platform.isDown = false;
	await device.wait();
	expect(platform.commitCount).toBe(2);
	platform.isDown = true;
	device.visit.sync.reportCompletion(true);
	await device.wait(5);
	platform.isDown = false;
	await device.wait();
	expect(platform.completion).toBe("completed");
});

test("work is not called sent before a player that defers commits has had time to post it", async () => {
	const { platform, device } = await begin();
	platform.defersCommits = true;
	for (const action of [first, second]) {
		await device.append("quiz", [action]);
		await device.wait(3 + 10);
		expect([device.status, platform.suspendData]).toEqual(["sending", ""]);
	}
	platform.post();
	await device.wait();
	expect([device.status, await logOnNewDevice(platform)]).toEqual(["sent", [first, second]]);
});

test.each(["going offline", "closing", "being killed"])(
	"a deferred commit survives %s before the post",
	async (event) => {
		const { platform, device } = await begin();
		platform.defersCommits = true;
		await device.append("quiz", [first]);
		await device.wait(5);
		if (event === "going offline") {
			device.setOnline(false);
			platform.post();
			await device.wait();
			expect(device.status).toBe("offline");
			device.setOnline(true);
		} else await device.close({ isKilled: event === "being killed" });
		if (event === "being killed") await device.open();
		if (device.isOpen) {
			await device.wait();
			platform.post();
		}
		expect(await logOnNewDevice(platform)).toEqual([first]);
	},
);

test.each([
	["cmi.mode", "review"],
	["cmi.mode", "browse"],
	["cmi.credit", "no-credit"],
] as const)("with %s %s the student is warned from the start, and a normal visit sends the work", async (...mode) => {
	const platform = Object.assign<FakePlatform, Partial<FakePlatform>>(new FakePlatform(), { discardingMode: mode });
	const device = await new Device(platform).open();
	const warning = () => findWarning(device.visit.sync.store.get(), device.visit.sync.launch)?.text;
	expect(warning()).toContain("may not keep new work");
	await device.work("quiz", [first]);
	expect([warning(), platform.suspendData]).toEqual([expect.stringContaining("may not keep new work"), ""]);
	await device.close();
	platform.discardingMode = null;
	await (await device.open()).wait();
	expect([warning(), await logOnNewDevice(platform)]).toEqual([undefined, [first]]);
});

test("a value that the platform refuses is not called sent, although the commit succeeds", async () => {
	const { platform, device } = await begin();
	platform.suspendDataCharsMax = 1_000;
	await device.work("quiz", [first]);
	await device.work("quiz", [answer(incompressibleText(1_500), "b")]);
	expect([device.status, await logOnNewDevice(platform)]).toEqual(["tooLarge", [first]]);
});

test("a page that was left open does not overwrite another device's work by reconnecting or closing", async () => {
	const { platform, device } = await begin();
	await device.work("quiz", [first]);
	device.setOnline(false);
	await (await new Device(platform).open()).work("quiz", [second]);
	device.computer.nowMs += 3_600_000;
	device.setOnline(true);
	await device.wait();
	await device.close();
	expect(await logOnNewDevice(platform)).toEqual([first, second]);
});

test("the browser fills a new attempt, which begins empty", async () => {
	const { platform, device } = await begin();
	await device.work("quiz", [first]);
	await device.close();
	platform.startNewAttempt();
	await (await device.open()).wait();
	expect(await logOnNewDevice(platform)).toEqual([first]);
});

test("a copy that is damaged, foreign or newer is never overwritten, and work goes on in the browser", async () => {
	const { platform, device } = await begin();
	await device.work("quiz", [first]);
	const good = platform.suspendData;
	const cases = [
		[good.slice(0, -20), "damaged"],
		["lesson_location=3", "damaged"],
		["quorate:2:1:anything", "newer"],
	] as const;
	for (const [text, status] of cases) {
		await device.close();
		platform.plant(text);
		await (await device.open()).work("quiz", [second]);
		expect(device.status).toBe(status);
		await device.close();
		expect(platform.suspendData).toBe(text);
	}
	expect(await (await device.open()).log("quiz")).toEqual([first, second, second, second]);
});

test("the platform's copy is not overwritten from a browser whose progress is damaged", async () => {
	const { platform, device } = await begin();
	await device.work("quiz", [first]);
	await device.close();
	const sent = platform.suspendData;
	writeFileSync(device.computer.databasePath, "not a database, but long enough to be taken for one".repeat(9));
	await (await device.open()).wait();
	expect([device.status, device.errors]).toMatchObject(["failed", [{ code: "session-damaged" }]]);
	await device.close();
	expect(platform.suspendData).toBe(sent);
});

test("of the browser's earlier progress, only that with the student's name is offered, and nothing is sent unasked", async () => {
	const earlier = new Computer();
	const people = { same: ["student test"], group: ["Test Student", "Partner"], other: ["Test Other"], nameless: [] };
	for (const [learner, names] of Object.entries(people)) {
		earlier.store.create({ learner, people: names });
		earlier.append(learner, [answer(learner, learner)]);
	}
	const platform = new FakePlatform();
	const device = new Device(platform);
	const inherited = join(device.computer.folder, ".earlier");
	copyFolder(earlier.folder, inherited);
	await (await device.open()).wait();
	expect([await device.log("commit"), platform.suspendData, existsSync(inherited)]).toEqual([[], "", false]);

	const { learners } = (await device.open()).visit;
	const { all, others } = learners.store.get();
	expect([all.length, others.map((other) => other.people).toSorted()]).toEqual([1, [people.group, people.same]]);
	await learners.adopt(others.find((other) => other.people.length === 1)?.id ?? "");
	await device.wait();
	expect(learners.store.get()).toMatchObject({
		current: { people: ["Test Student"] },
		others: [{ people: people.group }],
	});
	expect(await (await new Device(platform).open()).log("commit")).toEqual([answer("same", "same")]);
});

test("a page without a platform, or without a student, does not start", () => {
	const options = { course: "0123456789abcdef", reportsCompletion: false };
	const anonymous = Object.assign(new FakePlatform(), { account: "" });
	const ended = new Scorm2004API({ logLevel: 5 });
	ended.Initialize("");
	ended.Terminate("");
	for (const api of [null, anonymous.open({ isOnline: true }), ended])
		expect(() => launch(api, options)).toThrow(expect.objectContaining({ code: "not-here" }));
});

test("completion is reported only if the teacher chose it, and is never taken back", async () => {
	const { platform, device } = await begin();
	const report = async (isCompleted: boolean): Promise<string | undefined> => {
		device.visit.sync.reportCompletion(isCompleted);
		await device.wait();
		return platform.completion;
	};
	expect(await report(true)).toBeUndefined();
	await device.open({ reportsCompletion: true });
	expect([await report(false), await report(true)]).toEqual(["incomplete", "completed"]);
	await device.open({ reportsCompletion: true });
	expect(await report(false)).toBe("completed");
});

test("the scorm-again runtime accepts every call, up to a copy of nearly 64,000 characters", async () => {
	let stored: object = {};
	let api = new Scorm2004API({ logLevel: 5 });
	const platform = {
		open() {
			api = new Scorm2004API({ logLevel: 5 });
			api.loadFromJSON({ cmi: { learner_id: "7", learner_name: "{lang=en}Student, Test", ...stored } });
			return api;
		},
	};
	const device = await new Device(platform).open({ reportsCompletion: true });
	const answers = Array.from({ length: 31 }, (_, index) => answer(incompressibleText(1_900, index), `q${index}`));
	device.visit.sync.reportCompletion(true);
	await device.work("quiz", answers);
	await device.close();
	const { exit, completion_status, suspend_data } = api.renderCMIToJSONObject().cmi as Record<string, string>;
	expect([api.GetLastError(), api.isTerminated(), exit, completion_status]).toEqual([
		"0",
		true,
		"suspend",
		"completed",
	]);
	expect(suspend_data?.length).toBeGreaterThan(58_000);
	stored = { suspend_data };
	const other = await new Device(platform).open();
	expect([other.visit.learners.current?.people, await other.log("quiz")]).toEqual([["Test Student"], answers]);
});
