// Also runs under Wine.
/** Design tasks in assignments. If a test with format-8/ fails, change the product and not those files. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { openHandIn } from "../../../src/main/teaching/assignment/hand-in-file.ts";
import { makeAssignment, questionsToAssign } from "../../../src/main/teaching/assignment/new-assignment.ts";
import { workerTasks } from "../../../src/main/teaching/assignment/worker-tasks.ts";
import {
	parseWithLabs,
	readLessonText,
	readListedLessonText,
} from "../../../src/main/teaching/lesson-catalog/lesson-catalog.ts";
import { attachPickedPrograms } from "../../../src/main/teaching/lesson-catalog/lesson-lab-files.ts";
import { exportLessons } from "../../../src/main/teaching/lesson-export/export-lessons.ts";
import { readAssignment, readKey } from "../../../src/teaching/assignment/assignment.ts";
import { programBlocksOf, starterCode } from "../../../src/teaching/lesson/exercise.ts";
import { runCli } from "../../support/hosts/command-line.ts";
import { inlineTester, trustingTester, withoutSources } from "../../support/teaching/assignment.ts";
import { designs, taskLab, taskLesson } from "../../support/teaching/design-task.ts";
import { twoLanguageFiles, writeExercise } from "../../support/teaching/exercise.ts";
import { Course, pool } from "../marking/course.ts";

const pathOf = (name: string): string => join(import.meta.dirname, "../../fixtures/assignments/format-8", name);
const keyText = readFileSync(pathOf("canteen.key.json"), "utf8");
const key = readKey(keyText, "key");
const programWords = /program|\bcode\b|JavaScript/i;
const work = ["assignment", "work", pathOf("canteen.assignment.json")];
const settings = { title: "Canteen", seeds: 1, points: {}, languages: ["python"] } as const;

const textOf = (page: string): string => page.slice(page.indexOf("<body>")).replaceAll(/<[^>]*>/g, " ");

class DesignCourse extends Course {
	testCount = 0;

	constructor() {
		super();
		this.write("key.json", keyText);
	}

	async handIn(name: string, design: string): Promise<void> {
		this.write("mine.yaml", design);
		const answers = this.write("answers.yaml", "canteen:\n  site: ./mine.yaml\n");
		const { out, err } = await runCli([...work, "--name", name, "--answers", answers, "--out", this.file("in")]);
		expect(out + err).not.toMatch(programWords);
	}

	override mark(flags?: Parameters<Course["mark"]>[0]): Promise<string> {
		const run = async (task: keyof typeof workerTasks, input: never) => {
			if (task === "testCode") this.testCount++;
			return workerTasks[task](input);
		};
		return super.mark(flags, { ...pool, run } as typeof pool);
	}
}

/** As the window passes the files that a teacher has picked. */
function pickedTask(model: string) {
	const labFiles = attachPickedPrograms({ "lab.yaml": taskLab, "model.yaml": model }, taskLesson);
	const text = { text: taskLesson, fileName: "canteen.md", id: "canteen", language: "en", labFiles };
	return { text, isOpen: false, questions: [] };
}

test("a language restricts only the exercises, and only the source in the key has the model design", async () => {
	const exercise = {
		text: readLessonText(writeExercise(new Course().path, twoLanguageFiles)),
		isOpen: false,
		questions: [],
	};
	const task = pickedTask(designs.right.replace("web-2", "secret-server"));
	const mixed = await makeAssignment({ ...settings, lessons: [task, exercise] }, trustingTester);
	const blocks = mixed.assignment.parts.flatMap(({ cases }) => programBlocksOf(cases[0]!.lesson.steps));
	expect(blocks.map(({ file }) => file)).toEqual(["design.yaml", "counter.py"]);
	expect(questionsToAssign([task])[0]?.questions[0]).not.toHaveProperty("languages");
	expect(JSON.stringify(withoutSources(mixed))).not.toContain("secret-server");
});

test("a task whose model design fails cannot be assigned", async () => {
	const making = makeAssignment({ ...settings, lessons: [pickedTask(designs.oneRegion)] }, inlineTester);
	await expect(making).rejects.toThrow("model.yaml does not pass");
});

test("saved hand-ins get their tests, and wait for the teacher because their services have changed", async () => {
	expect(readAssignment(readFileSync(pathOf("canteen.assignment.json"), "utf8"), "a")).toEqual(key.assignment);
	const { session, handIn } = openHandIn(pathOf("right.quorate"));
	session?.close();
	expect(handIn?.version).toBe(3);
	const course = new DesignCourse();
	for (const name of ["right.quorate", "one-region.quorate"]) course.write(`in/${name}`, readFileSync(pathOf(name)));
	await course.mark();
	const waiting = expect.stringMatching(/^to mark\|Mark canteen\/site yourself.* the service web-server\.$/);
	expect(course.columns(["canteen/site", "remarks"])).toEqual([waiting, waiting]);
	expect(course.testCount).toBe(2);
});

test("corrected points need no new test", async () => {
	const course = new DesignCourse();
	await course.handIn("Ana Ruiz", designs.right);
	await course.handIn("Ben Okoro", designs.oneRegion);
	await course.mark();
	expect(course.columns(["points", "remarks"])).toEqual(["2|", "0.5|"]);
	await runCli(["assignment", "correct", course.file("key.json"), "canteen/site", "--points", "10"]);
	await course.mark();
	expect(course.columns(["points"])).toEqual(["10", "2.5"]);
	expect(course.testCount).toBe(2);
});

test.each([
	{ name: "right", design: designs.right, points: 2, shown: "Cost: 2, within the budget of 2." },
	{ name: "partly right", design: designs.oneRegion, points: 0.5, shown: "1s crash web-1 web-2" },
	{ name: "over budget", design: designs.overBudget, points: 1, shown: "Cost: 3, over the budget of 2." },
	{ name: "tampered", design: designs.tampered, points: 0, shown: "“ratePerSecond” of crowd" },
	{ name: "given its own checks", design: `${designs.oneRegion}checks: []\n`, points: 0, shown: "refused" },
	{ name: "unreadable", design: "nodes: [<script>", points: 0, shown: "cannot be read" },
])("a design that is $name gets $points points, and its feedback says why", async ({ design, points, shown }) => {
	const course = new DesignCourse();
	await course.handIn("Ana Ruiz", design);
	const printed = await course.mark();
	const [page = ""] = course.pages();
	const remark =
		points > 0 ? "" : "The design for canteen/site was refused: it is invalid, or breaks a rule of the task.";
	expect(course.columns(["points", "status", "remarks"])).toEqual([`${points}|marked|${remark}`]);
	expect(page).toContain(shown);
	expect(page.includes(">web-2</text>")).toBe(points > 0);
	expect(page).not.toContain("<script");
	expect(printed + textOf(page)).not.toMatch(programWords);
});

test("equal designs are tested once, and give no hint of copying", async () => {
	const course = new DesignCourse();
	const remarks = Array.from({ length: 40 }, (_, index) => `# thought ${index}: keep one server in each region\n`);
	for (const name of ["Ana Ruiz", "Ben Okoro"]) await course.handIn(name, designs.overBudget + remarks.join(""));
	expect(await course.mark()).not.toMatch(/similar|identical|same|compared/i);
	expect(course.columns(["points", "remarks"])).toEqual(["1|", "1|"]);
	expect(course.testCount).toBe(1);
});

test("feedback names the key's seed, but shows neither it nor the design while answers are withheld", async () => {
	const course = new DesignCourse();
	await course.handIn("Ana Ruiz", designs.oneRegion);
	await course.mark();
	// The region is lost after one run without faults, and one for each machine.
	expect(course.pages()[0]).toContain(`seed ${key.firstTestSeed! + 3}.`);
	expect(course.pages()[0]).not.toContain("quorate test");
	await course.mark({ withoutAnswers: true });
	expect(course.pages()[0]).toContain("0.5 of 2 points");
	expect(textOf(course.pages()[0]!)).not.toMatch(/seed|web-2/);
});

test("feedback on a built-in task has one seed, in the command that repeats the test", async () => {
	const lessons = [{ text: readListedLessonText("design-failover"), isOpen: true, questions: [] }];
	const made = await makeAssignment({ ...settings, lessons }, trustingTester);
	const lesson = made.parts[0]!.cases[0]!;
	const course = new DesignCourse();
	course.write("key.json", JSON.stringify(made));
	course.write("mine.yaml", `${starterCode(lesson, programBlocksOf(lesson.steps)[0]!)}# mine\n`);
	const assignment = course.write("a.assignment.json", JSON.stringify(made.assignment));
	const answers = course.write("answers.yaml", "design-failover:\n  failover: ./mine.yaml\n");
	await runCli(["assignment", "work", assignment, "--name", "Ana", "--answers", answers, "--out", course.file("in")]);
	await course.mark();
	expect(course.pages()[0]).toContain(`--exercise design-failover#failover --seed ${made.firstTestSeed}`);
	expect(course.pages()[0]?.match(/seed \d/g)).toHaveLength(1);
});

test("anonymous marking hides a student's name in the drawing", async () => {
	const course = new DesignCourse();
	await course.handIn("Ana Ruiz", designs.oneRegion.replace("web-2", "ruiz-2"));
	await course.mark({ anonymous: "on" });
	expect(course.pages()[0]).toContain(">name-2</text>");
	expect(course.pages()[0]).not.toMatch(/ruiz/i);
});

test("the unanswered assignment and the teacher's page speak of a design", async () => {
	const { out } = await runCli([...work, "--name", "Ana Ruiz"]);
	expect(out).toMatch(/A region is lost.*may cost 2.*"site: \.\/design.yaml".*Starting design:/s);
	const lessons = [parseWithLabs(pickedTask(designs.right).text)];
	const page = textOf(new TextDecoder().decode(exportLessons(lessons, "page")));
	expect(page).toMatch(/budget of 2.*A region is lost/);
	expect(out + page).not.toMatch(programWords);
	expect(() => exportLessons(lessons, "moodle")).toThrow("only Quorate can test a design");
});
