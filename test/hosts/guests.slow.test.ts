/** The web host gives other computers no answers. The address 127.0.0.3 plays the other computer. */
import { expect, onTestFinished } from "vitest";
import { LabClient } from "../../src/contract/client.ts";
import type { OpenedFile } from "../../src/contract/opened-file.ts";
import { openWebLab, type WebLab, type WebLabOptions } from "../../src/main/server/web-lab.ts";
import { MarkingFolder } from "../../src/main/teaching/marking/marking-folder.ts";
import { connectWithCookie } from "../support/hosts/web-host-process.ts";
import { testNeeding } from "../support/system-needs.ts";
import { makeTestAssignment } from "../support/teaching/assignment.ts";
import { CourseAuthor, quizLesson } from "../support/teaching/course.ts";
import { TempFolder } from "../support/temp-folder.ts";

const key = await makeTestAssignment({ seeds: 1 });
const assignment = key.assignment.id;
const otherComputer = "127.0.0.3";
const language = "en";

/** Serves a library with a key and a lesson of the teacher's. */
async function serve(options: WebLabOptions = {}): Promise<WebLab> {
	const folder = new TempFolder();
	new CourseAuthor(folder.path).addLesson("quiz", quizLesson);
	MarkingFolder.in(folder.path, assignment).open(key);
	const lab = await openWebLab({ libraryFolder: folder.path, address: "127.0.0.2", executor: "inline", ...options });
	onTestFinished(() => lab.close().finally(() => folder.remove()));
	return lab;
}

async function connect({ host }: WebLab, localAddress: string): Promise<LabClient> {
	const url = new URL(host.url);
	const [cookie = ""] = (await fetch(url, { redirect: "manual" })).headers.getSetCookie();
	return connectWithCookie(url, cookie.split(";")[0] ?? "", { localAddress });
}

/** @returns for each way to the answers, whether it is open */
async function tryAnswers(client: LabClient): Promise<readonly boolean[]> {
	const replies = await Promise.allSettled([
		client.call("lessons.export", { lesson: "quiz", language, format: "page" }),
		client.call("lessons.read", { lesson: "quiz", language }),
		client.call("assignments.questions", { lessons: [{ lesson: "quiz", text: null, questions: [] }] }),
		client.call("marking.download", { assignment, kind: "key" }),
		client.call("marking.continue", { assignment }),
		client.call("teaching.list", {}),
		client.call("coursePlans.list", {}),
		client.call("lessonEditor.listDrafts", {}),
	]);
	const { lessons } = await client.call("lessons.list", { language });
	return [
		...replies.map(({ status }) => status === "fulfilled"),
		lessons.some(({ id }) => id === "quiz"),
		(await client.welcome).areAnswersOff !== true,
	];
}

testNeeding("loopbackRange", "another computer can practise, but only this one gets the answers", async () => {
	const lab = await serve();
	const guest = await connect(lab, otherComputer);
	expect(await tryAnswers(guest)).not.toContain(true);
	await expect(guest.call("editor.trash", { kind: "lesson", id: "quiz" })).rejects.toMatchObject({ code: "not-here" });
	expect((await guest.call("lessons.read", { lesson: "split-brain", language })).lesson.id).toBe("split-brain");
	for (const own of ["127.0.0.1", "127.0.0.2"]) expect(await tryAnswers(await connect(lab, own))).not.toContain(false);
});

testNeeding("loopbackRange", "with --with-answers, another computer gets them too", async () => {
	expect(await tryAnswers(await connect(await serve({ withAnswers: true }), otherComputer))).not.toContain(false);
});

testNeeding("loopbackRange", "a key that the host has opened waits for a window on this computer", async () => {
	const lab = await serve();
	const guest = await connect(lab, otherComputer);
	const received: OpenedFile[] = [];
	guest.on("openFile", (file) => received.push(file));
	const forTeacher = { text: { name: "a.key.json", content: JSON.stringify(key) } };
	const forStudents = { text: { name: "a.assignment.json", content: JSON.stringify(key.assignment) } };
	for (const file of [forTeacher, forStudents]) lab.service.pushFromHost("openFile", file);
	// The reply follows the pushes.
	await guest.call("runs.list", {});
	expect(received).toEqual([forStudents]);
	const frames: Uint8Array[] = [];
	const own = lab.service.connect({ send: (frame) => frames.push(frame), backlogBytes: () => 0, close: () => {} });
	new LabClient({ send: (frame) => own.receive(frame), onFrame: () => {}, onClose: () => {}, close: () => {} });
	expect(Buffer.concat(frames).toString()).toContain("a.key.json");
});
