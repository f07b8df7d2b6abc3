/**
 * All UI strings of the window, merged from the tables in strings/. Service views have theirs in strings/views/; event descriptions
 * come from src/shared, which the CLI also uses.
 */

import { assignmentStrings } from "./strings/assignment.ts";
import { batchStrings } from "./strings/batch.ts";
import { callHistoryStrings } from "./strings/call-history.ts";
import { clusterStrings } from "./strings/cluster.ts";
import { editorStrings } from "./strings/editor.ts";
import { exploreStrings } from "./strings/explore.ts";
import { filesStrings } from "./strings/files.ts";
import { inspectionStrings } from "./strings/inspection.ts";
import { labStrings } from "./strings/lab.ts";
import { lessonStrings } from "./strings/lesson.ts";
import { markingStrings } from "./strings/marking.ts";
import { noteChangeStrings } from "./strings/note-changes.ts";
import { ownLabFileStrings } from "./strings/own-lab-files.ts";
import { ownLabStrings } from "./strings/own-labs.ts";
import { parameterStrings } from "./strings/parameters.ts";
import { startStrings } from "./strings/start.ts";
import { startPageStrings } from "./strings/start-page.ts";
import { teacherStrings } from "./strings/teacher.ts";
import { unsavedWorkStrings } from "./strings/unsaved-work.ts";
import { windowStrings } from "./strings/window.ts";
import { workbenchStrings } from "./strings/workbench.ts";

export const strings = {
	...startStrings,
	...labStrings,
	...clusterStrings,
	...inspectionStrings,
	...callHistoryStrings,
	...filesStrings,
	...parameterStrings,
	...ownLabStrings,
	...unsavedWorkStrings,
	...windowStrings,
	...startPageStrings,
	...teacherStrings,
	...assignmentStrings,
	...markingStrings,
	...exploreStrings,
	...noteChangeStrings,
	...ownLabFileStrings,
	...lessonStrings,
	...editorStrings,
	...batchStrings,
	...workbenchStrings,
} as const;
