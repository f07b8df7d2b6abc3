/** Declares the arguments and options of `quorate assignment` and `quorate mark`. */

import { gradebookNames } from "../../../teaching/marking/gradebooks.ts";
import { requireAnswersOn } from "../../catalog/answer-policy.ts";
import type { CommandContext } from "../command-context.ts";
import { libraryOption } from "../library-flag.ts";
import { addPoolOptions } from "../pool-flags.ts";
import { collect } from "../run-flags.ts";
import { type NewAssignmentFlags, newAssignmentCommand, type WorkFlags, workCommand } from "./assignment-command.ts";
import { type CorrectFlags, correctCommand } from "./correct-command.ts";
import { type MarkFlags, markCommand } from "./mark-command.ts";

export function addAssignmentCommands({ program, terminal, finish }: CommandContext): void {
	const assignment = program.command("assignment").description("make an assignment, or work on one without the window");
	assignment
		.command("new")
		.argument(
			"<lessons...>",
			"names of lessons, or your own lesson files; with :question,question for some of their questions",
		)
		.description("make the file for students, and the key")
		.option("--title <text>", "title (default: that of the lessons)")
		.option("--seeds <n>", "number of different runs", "30")
		.option("--group-size <n>", "the most students that may hand in together", "1")
		.option(
			"--points <name=n>",
			"points of a question, such as load-balancer/spare=3 (default: 2); repeatable",
			collect,
			[],
		)
		.option("--deadline <time>", 'shown to students, such as "2027-01-15 23:59" or "2027-01-15 23:59 +01:00"')
		.option("--no-solvers", "turn off Find a failure, Measure, sweeps and the search for causes for students")
		.option("--language <name>", "allow only javascript or only python in exercises (default: what each one allows)")
		.option("--out <folder>", "folder for both files", ".")
		.option("--force", "replace existing files, and keep them as backups")
		.option(...libraryOption)
		.hook("preAction", requireAnswersOn)
		.action(async (lessons: readonly string[], flags: NewAssignmentFlags) =>
			finish(await newAssignmentCommand(lessons, flags, terminal)),
		);
	assignment
		.command("work")
		.argument("<file>", "the file of the assignment")
		.description("read the assignment, and hand in answers from a text file")
		.requiredOption("--name <name>", "your name; if groups are allowed, then your partners, with commas")
		.option("--number <number>", "your student number", "")
		.option("--answers <file>", "your answers (YAML)")
		.option("--out <folder>", "make the file to hand in")
		.action((file: string, flags: WorkFlags) => finish(workCommand(file, flags, terminal)));
	assignment
		.command("correct")
		.argument("<key>", "the key of the assignment")
		.argument("[question]", "such as load-balancer/spare; without it, all questions are listed")
		.description("correct an assignment or its key after handing it out")
		.option("--lesson <lesson>", "a corrected lesson, for the next edition; repeatable", collect)
		.option("--add <question>", "with --lesson: a question to add, such as voters/majority; repeatable", collect)
		.option("--withdraw <question>", "with --lesson: a question to withdraw; repeatable", collect)
		.option("--same <numbers>", "with --lesson: the listed rewordings that mean the same, such as 1,3", collect)
		.option(
			"--key-was-wrong [question]",
			"the question's new answer also marks earlier hand-ins; with --lesson, repeatable",
			collect,
		)
		.option(
			"--new-question [question]",
			"earlier hand-ins keep the question's earlier answer; with --lesson, repeatable",
			collect,
		)
		.option("--earlier <n>", "correct or decide on this listed earlier version of the question", Number)
		.option("--backup <file>", "save the key, your rules, the class list and your marks in one private file")
		.option("--join <file>", "merge a colleague's key or backup into this key and your marks")
		.option(
			"--take <numbers>",
			"with --join: the listed conflicts in which the file counts, such as 1,3 or all",
			collect,
		)
		.option("--undo-join", "undo the last merge")
		.option("--yes", "with --lesson or --join: save although answers or marks are affected")
		.option("--title <text>", "a new title, for the next edition")
		.option("--answer <text>", "the right answer; for choices and orders, the listed numbers, such as 2,3")
		.option("--tolerance <n>", "how far a number may be from the answer")
		.option("--points <n>", "points of the question")
		.option("--full-points", "give everybody full points for the question")
		.option("--no-full-points", "undo --full-points")
		.option("--deadline <time>", "a new deadline, or none; also writes the file for students again")
		.option("--drop", "remove the question from all marks")
		.option("--case <n>", "only for students with this set of the lesson's numbers", Number)
		.option(...libraryOption)
		.action(async (key: string, question: string | undefined, flags: CorrectFlags) =>
			finish(await correctCommand(key, question, flags, terminal)),
		);
}

export function addMarkCommand({ program, terminal, finish }: CommandContext): void {
	const mark = program
		.command("mark")
		.argument("[folder]", "folder or archive with hand-ins")
		.description("run hand-ins again and mark them")
		.requiredOption("--key <file>", "the key of the assignment")
		.requiredOption("--out <file>", "the marks, as .csv or .xlsx; everything else goes into a folder beside it")
		.option("--for <name>", gradebookNames.join(", "), "table")
		.option("--fill <file>", "a downloaded gradebook to fill in")
		.option("--column <heading>", "the column of --fill that gets the points")
		.option("--overwrite", "replace points that were entered by hand in --fill")
		.option("--roster <file>", "the class list: a downloaded gradebook, or a CSV or .xlsx table with name and number")
		.option("--with-answers", "release the answers in the feedback, without waiting for the deadline; is remembered")
		.option("--without-answers", "keep the answers out of the feedback, even after the deadline; is remembered")
		.option("--assign <file=student>", "say whose hand-in a file is; repeatable", collect, [])
		.option(
			"--set <student=points>",
			"override a total, or with student:lesson/question one answer; repeatable",
			collect,
			[],
		)
		.option("--keep <student>", "keep your decisions that wait for review; a student or all; repeatable", collect, [])
		.option(
			"--criterion <criterion=points>",
			"set the points of a criterion, such as lesson/question:A=1.5; repeatable",
			collect,
			[],
		)
		.option(
			"--criterion-text <criterion=text>",
			"add a criterion (lesson/question=TEXT), or reword one (lesson/question:A=TEXT); repeatable",
			collect,
			[],
		)
		.option("--accept <student>", "accept the partners in a hand-in; a student or all; repeatable", collect, [])
		.option("--reject <student>", "reject the partners in a hand-in; a student or all; repeatable", collect, [])
		.option("--late-penalty <amount>", "such as 10%, 10%/day, 2 or 2/day (points); none removes it")
		.option("--grace <time>", "a grace period for the whole class, such as 15min or 2h; none removes it")
		.option("--extend <student=days>", "give an extension, in days or unlimited; repeatable", collect, [])
		.option("--late <student=days>", "days by which a hand-in is late; repeatable", collect, [])
		.option("--missing <rule>", "points of students without a submission: blank (at first) or zero")
		.option("--anonymous <state>", "on hides the students' names; off shows them again")
		.option("--attempt <rule>", "the attempt that counts: best (at first) or latest");
	addPoolOptions(mark, "hand-in")
		.hook("preAction", requireAnswersOn)
		.action(async (folder: string | undefined, flags: MarkFlags) => finish(await markCommand(folder, flags, terminal)));
}
