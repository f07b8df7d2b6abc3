/** Connects the platform's copy to the window: the browser's events, warnings, and the course's completion. */
import type { PlatformLaunch } from "../../teaching/platform/scorm.ts";
import { isCourseCompleted } from "../features/platform/state/completion.ts";
import type { PlatformState, PlatformSync, SendProblem } from "../features/platform/state/platform-sync.ts";
import { strings } from "../strings.ts";
import type { AppController } from "./app-controller.ts";
import { saveLearnerFile } from "./learner-transfer.ts";

const labels = strings.platform;

interface Warning {
	readonly text: string;
	readonly advice: string;
}

const isSendProblem = (status: PlatformState["status"]): status is SendProblem =>
	Object.hasOwn(labels.problems, status);

export function findWarning({ status, omitted }: PlatformState, { mayDiscardWork }: PlatformLaunch): Warning | null {
	if (isSendProblem(status)) return labels.problems[status];
	if (mayDiscardWork) return labels.mayDiscardWork;
	return omitted === "nothing" ? null : { text: labels.omitted[omitted], advice: labels.omittedAdvice };
}

/** The start page shows the warning itself. Other screens get a notice, which is removed when its cause has ended. */
function showWarnings(app: AppController, { store, launch }: PlatformSync): void {
	let shownKey: string | null = null;
	let noticeId: number | null = null;
	const download = (): void => void (app.learners.current && saveLearnerFile(app, app.learners.current));
	const update = (): void => {
		const { page, lesson, current } = app.state;
		const { status, omitted } = store.get();
		const isOnStartPage = page === "start" && lesson === null && current === null;
		// A problem is repeated in each lesson. An omission is announced once, because it never ends.
		const problem = isSendProblem(status) ? status : launch.mayDiscardWork && "mayDiscardWork";
		const key = problem ? JSON.stringify([problem, page, lesson?.id, isOnStartPage]) : omitted;
		if (key === shownKey) return;
		// Set first, because a notice changes the app's store.
		shownKey = key;
		if (noticeId !== null) app.messages.dismiss(noticeId);
		const warning = isOnStartPage ? null : findWarning(store.get(), launch);
		const action = { label: strings.host.download, perform: download };
		noticeId = warning && app.messages.notify("warning", warning.text, { advice: warning.advice, action });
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
