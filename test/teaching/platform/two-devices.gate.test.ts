// Also runs under Wine.
/**
 * A student does a course on two devices, at random, with reloads, offline periods, expired logins and a new edition.
 * The oracle is the list of the answers that were given.
 */
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { findCourseLesson, installedCoursePath } from "../../../src/main/catalog/course-catalog.ts";
import { replaceFileSync } from "../../../src/main/files/atomic-file.ts";
import { scormPackage } from "../../../src/main/teaching/course/scorm-package.ts";
import { required } from "../../../src/shared/errors.ts";
import { type Course, courseJson } from "../../../src/teaching/course/course.ts";
import { stampActions } from "../../../src/teaching/lesson/editions/layout.ts";
import { resolveWork } from "../../../src/teaching/lesson/editions/resolve-work.ts";
import type { Lesson } from "../../../src/teaching/lesson/lesson.ts";
import { firstSeeds } from "../../support/depth.ts";
import { CourseAuthor } from "../../support/teaching/course.ts";
import { answer, temporaryFolder } from "../progress/fixtures.ts";
import { Device } from "./device.ts";
import { FakePlatform } from "./fake-platform.ts";

const stepCount = 70;
const stepDurationMs = 40_000;
const questionCount = 20;
const options = ["two", "three", "four"];
const assignment = "fedcba9876543210";
const student = { name: "Test Student", number: "7" };

const weights = {
	practise: 4,
	solve: 4,
	wait: 5,
	reload: 2,
	close: 1,
	kill: 1,
	offline: 1,
	unnoticed: 1,
	online: 2,
	logout: 1,
};
const stepKinds = Object.entries(weights).flatMap(([kind, weight]) => Array<string>(weight).fill(kind));
const randomStep = fc.record({ kind: fc.constantFrom(...stepKinds), device: fc.nat(1), option: fc.nat(2) });

/** The second edition has another title, and has its questions and their options in the opposite order. */
function publish(author: CourseAuthor, edition: 1 | 2): Course {
	const ordered = <Item>(items: Item[]): Item[] => (edition === 1 ? items : items.toReversed());
	const choices = ordered(options).map((option) => `- [${option === "three" ? "x" : " "}] ${option}`);
	const steps = Array.from({ length: questionCount }, (_, index) =>
		[`## Step ${index}`, "", `:::choice{#q${index}}`, `Question ${index}?`, "", ...choices, ":::", ""].join("\n"),
	);
	author.addLesson("quiz", `---\ntitle: Quiz\nsummary: Questions.\nlab: ping\n---\n\n${ordered(steps).join("\n")}`);
	author.plans.edit(author.course, { kind: "rename", title: `Networks ${edition}` });
	return author.publish();
}

const optionsOf = (course: Course): readonly string[] => (course.edition === 1 ? options : options.toReversed());

test.each(firstSeeds(6, 200))(
	"no answer is lost once both devices have started again online (seed %i)",
	async (seed) => {
		const platform = new FakePlatform();
		const author = new CourseAuthor(temporaryFolder());
		const devices = [new Device(platform), new Device(platform)];
		// The clocks disagree.
		required(devices[seed % 2], "a device").computer.nowMs -= 86_400_000;
		const shown = new Map<Device, { course: Course; lesson: Lesson }>();
		const chosen = new Map<string, string>();
		const written: string[] = [];
		let course = publish(author, 1);
		platform.upload(scormPackage(course, new Uint8Array()));

		function advanceClocks(): void {
			for (const { computer } of devices) computer.nowMs += stepDurationMs;
		}

		/** The page comes from the platform, so it needs a connection, and has the current edition. */
		async function load(device: Device): Promise<void> {
			advanceClocks();
			await device.close();
			device.setOnline(true);
			await device.open();
			const { folder } = device.computer;
			replaceFileSync(installedCoursePath(folder, course.id), courseJson(course));
			const lesson = required(findCourseLesson(folder, { id: "quiz-27ad1e3f", language: "en" }), "the course's lesson");
			shown.set(device, { course, lesson });
		}

		async function practise(device: Device, option: number): Promise<void> {
			const { lesson, course: edition } = required(shown.get(device), "a loaded page");
			const block = `q${chosen.size}`;
			if (chosen.size === questionCount) return;
			await device.append(
				lesson.id,
				stampActions({ lesson, isAssigned: false }, [{ ...answer("", block), chosen: [option] }]),
			);
			chosen.set(block, optionsOf(edition)[option] ?? "");
		}

		async function solve(device: Device): Promise<void> {
			const { learners } = device.visit;
			if (learners.assignedWork(assignment) === null) await learners.beginAssignedWork(assignment, student);
			const text = `answer-${written.length}`;
			await device.append("homework", [answer(text, text)], assignment);
			written.push(text);
		}

		const steps = await fc.sample(fc.noBias(randomStep), { seed, numRuns: stepCount });
		for (const [index, { kind, device: position, option }] of steps.entries()) {
			if (index === stepCount / 2) {
				course = publish(author, 2);
				const before = platform.suspendData;
				platform.upload(scormPackage(course, new Uint8Array()));
				expect(platform.suspendData).toBe(before);
			}
			const device = required(devices[position], "a device");
			advanceClocks();
			if (!device.isOpen || kind === "reload") await load(device);
			if (kind === "practise") await practise(device, option);
			else if (kind === "solve") await solve(device);
			else if (kind === "wait") await device.wait();
			else if (kind === "close" || kind === "kill") await device.close({ isKilled: kind === "kill" });
			else if (kind === "offline" || kind === "unnoticed") device.setOnline(false, { isNoticed: kind === "offline" });
			else if (kind === "online") device.setOnline(true);
			else if (kind === "logout") platform.expireLogin();
		}

		for (const device of devices) await device.close();
		for (const device of devices) {
			await load(device);
			await device.wait();
		}
		// The second device has everything, and so has the platform, from which the first and a new one get it.
		for (const device of [...devices, new Device(platform)]) {
			await load(device);
			const { lesson } = required(shown.get(device), "a loaded page");
			const { blocks } = resolveWork(lesson, await device.log(lesson.id));
			const found = [...blocks].map(([block, { attempts }]) => [
				block,
				optionsOf(course)[attempts[0]?.chosen[0] ?? -1],
			]);
			expect(Object.fromEntries(found)).toEqual(Object.fromEntries(chosen));
			const homework = (await device.log("homework", assignment)).map((action) => "text" in action && action.text);
			expect(homework.toSorted()).toEqual(written.toSorted());
			expect(device.errors).toEqual([]);
		}
		expect(Math.min(chosen.size, written.length)).toBeGreaterThan(0);
	},
);
