/** Renderer entry point: connects to the lab service and mounts the app. Runs sandboxed, without Node APIs. */
import { showOpenedFile } from "./app/import-files.ts";
import "@fontsource-variable/ibm-plex-sans/wght.css";
import "@fontsource/ibm-plex-mono/400.css";
import "@fontsource/ibm-plex-mono/600.css";
import { StrictMode } from "react";
import { createRoot } from "react-dom/client";
import { App } from "./App.tsx";
import { AppController } from "./app/app-controller.ts";
import { requestPersistentStorage } from "./app/browser-storage.ts";
import { forgetRecoveryOnUnload } from "./app/crash-recovery.ts";
import { watchPlatform } from "./app/platform.ts";
import { performSelfTestStep } from "./app/self-test.ts";
import { isDesktop } from "./connection/transport.ts";
import { connectDesktopMenus } from "./desktop-menus.ts";
import { loadFonts } from "./drawing/load-fonts.ts";
import { guardUnsavedWork } from "./features/connection-lost/unsaved-work.ts";
import { draftBackup } from "./features/run/state/notes/draft-backup.ts";
import { keepNoteDrafts } from "./features/run/state/notes/note-drafts.ts";
import { UnexpectedError } from "./parts/UnexpectedError.tsx";
import { submitFormsByScript } from "./shell/form-submission.ts";
import { removeStaleNotices } from "./shell/stale-notices.ts";
import { applyTextSize, savedTextSize } from "./state/text-size.ts";
import "./style/tokens.css";
import "./style/base.css";
import "./style/screen.css";
import "./features/start/start.css";
import "./features/learners/learners.css";
import "./features/start/labs.css";
import "./features/assignments/assignments.css";
import "./style/code-text.css";
import "./features/marking/marking.css";
import "./features/marking/marking-answer.css";
import "./features/marking/level-results.css";
import "./features/marking/similar-answers.css";
import "./features/teacher/teacher.css";
import "./features/teacher/teaching-dialogs.css";
import "./features/teacher/merge-dialog.css";
import "./features/course/course.css";
import "./features/run/run-screen.css";
import "./features/run/frame/frame.css";
import "./features/run/frame/side-column.css";
import "./features/run/timeline/timeline.css";
import "./features/run/panels/panels.css";
import "./views/views.css";
import "./features/run/export/export.css";
import "./style/narrow.css";
import "./features/lessons/narrow-lesson.css";
import "./features/run/frame/narrow-run.css";

const container = document.getElementById("root");
if (container === null) throw new Error("the page has no #root element");
const app = new AppController();
// An error event without an error is a benign browser warning, such as a ResizeObserver loop.
window.addEventListener("error", ({ error }) => (error == null ? undefined : app.fail(error)));
// Through the open run, which reports the damage of its file only once.
window.addEventListener("unhandledrejection", ({ reason }) => (app.state.current ?? app).fail(reason));
app.client.on("selfTest", ({ step }) => void performSelfTestStep(app, step));
app.client.on("openFile", (opened) => void showOpenedFile(app, opened));
guardUnsavedWork(app);
keepNoteDrafts(app.noteDrafts);
if (isDesktop()) {
	connectDesktopMenus(app);
	app.noteDrafts.backup = draftBackup;
	forgetRecoveryOnUnload(app.noteDrafts);
}
watchPlatform(app);
removeStaleNotices(app.store, window);
if (window.quorate?.host === "page") {
	submitFormsByScript();
	requestPersistentStorage(app);
}
applyTextSize(savedTextSize());
// Canvases measure text, so the fonts must load first.
void loadFonts().then(() =>
	createRoot(container).render(
		<StrictMode>
			<UnexpectedError app={app}>
				<App app={app} />
			</UnexpectedError>
		</StrictMode>,
	),
);
