/** Connects the platform's copy to the window: the browser's events, warnings, and the course's completion. */
import { isCourseCompleted } from "../features/platform/state/completion.ts";
import type { PlatformState, PlatformSync } from "../features/platform/state/platform-sync.ts";
import { strings } from "../strings.ts";
import type { AppController } from "./app-controller.ts";
import { saveLearnerFile } from "./learner-transfer.ts";

const labels = strings.platform;

interface Warning {
	readonly text: string;
	readonly advice: string;
}

export function findWarning({ status, omitted }: PlatformState): Warning | null {
	if (status !== "noWork" && status !== "unchanged" && status !== "pending" && status !== "sent")
		return labels.problems[status];
	return omitted === "nothing" ? null : { text: labels.omitted[omitted], advice: labels.omittedAdvice };
}

/** The start page shows the warning itself. Every other screen gets it as a notice, until the problem has ended. */
function showWarnings(app: AppController, { store }: PlatformSync): void {
	let shown: { readonly key: string; readonly noticeId: number } | null = null;
	const download = (): void => void (app.learners.current && saveLearnerFile(app, app.learners.current));
	const update = (): void => {
		const { page, lesson, current } = app.state;
		const { status, omitted } = store.get();
		const warning = page === "start" && lesson === null && current === null ? null : findWarning(store.get());
		const problem = Object.hasOwn(labels.problems, status) ? status : omitted;
		const key = warning === null ? null : JSON.stringify([problem, page, lesson?.id]);
		if (key === (shown?.key ?? null)) return;
		const previous = shown;
		// Set first, because a notice changes the app's store.
		shown = key === null ? null : { key, noticeId: 0 };
		if (previous !== null) app.messages.dismiss(previous.noticeId);
		if (key === null || warning === null) return;
		const action = { label: strings.host.download, perform: download };
		shown = { key, noticeId: app.messages.notify("warning", warning.text, { advice: warning.advice, action }) };
	};
	store.subscribe(update);
	app.store.subscribe(update);
}

function reportCompletion(app: AppController, platform: PlatformSync): void {
	let isReported: boolean | null = null;
	const update = (): void => {
		const { courses, storedAssignments: assignments, lacks } = app.state;
		const course = courses.find(({ id }) => id === platform.launch.course);
		const learner = app.learners.current;
		if (course === undefined || learner === null) return;
		const isCompleted = isCourseCompleted({ items: course.items, assignments, lacks }, learner);
		if (isCompleted !== isReported) platform.reportCompletion(isCompleted);
		isReported = isCompleted;
	};
	app.store.subscribe(update);
	app.learners.store.subscribe(update);
}

/** Does nothing outside a learning platform. */
export function watchPlatform(app: AppController): void {
	const { platform } = app;
	if (platform === null) return;
	window.addEventListener("online", () => platform.sendSoon());
	window.addEventListener("pagehide", () => platform.close());
	showWarnings(app, platform);
	reportCompletion(app, platform);
}
