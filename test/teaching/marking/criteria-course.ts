/** Test fixture: an assignment whose written question has three criteria and 2 points, and three hand-ins. */
import { readFileSync } from "node:fs";
import { createHandIn, makeTestAssignment, pingLesson } from "../../support/assignment.ts";
import { TempFolder } from "../../support/temp-folder.ts";
import { moodlePath } from "./course.ts";

const criteria = "- names the **latency**\n- says that the question and the answer both travel\n- names the server";
export const criteriaKey = await makeTestAssignment({
	seeds: 1,
	lesson: pingLesson.replace("takes time.", `takes time.\n\n${criteria}`),
});

const folder = new TempFolder();
export const criteriaHandIns = Object.fromEntries(
	[1, 2, 3].map((id) => {
		const student = { name: `Student ${id}`, number: `4100${id}` };
		return [
			moodlePath(student.name, id),
			readFileSync(createHandIn({ folder: folder.path, key: criteriaKey, student })),
		];
	}),
);
folder.remove();
