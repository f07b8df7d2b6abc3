/**
 * The slow files that `.ci/run` runs after the fast tier. They need no program but Chromium. Add a file if it guards
 * marks, formats or saved work; any other runs in `npm run test:full`. The gate also has all of test/desktop.
 */

/** What decides a mark: the judges, the tests of programs and designs, assignments, and the teacher's decisions. */
const marks = [
	"src/engine/lesson/lesson-walk.slow.test.ts",
	"src/main/assignment/work-pool.slow.test.ts",
	"test/hosts/answers-off.slow.test.ts",
	"test/hosts/cli/assignment-files.slow.test.ts",
	"test/hosts/cli/assignments.slow.test.ts",
	"test/hosts/released-hand-ins.slow.test.ts",
	"test/programs/exercises/correct-programs.slow.test.ts",
	"test/programs/exercises/levels.slow.test.ts",
	"test/programs/exercises/own-labs.slow.test.ts",
	"test/programs/exercises/python-programs.slow.test.ts",
	"test/programs/exercises/released-judges.slow.test.ts",
	"test/programs/exercises/test-verdicts.slow.test.ts",
	"test/programs/exercises/wrong-programs.slow.test.ts",
	"test/programs/sandbox/runaway-programs.slow.test.ts",
	"test/simulator/search/limits.slow.test.ts",
	"test/teaching/assignments/adapted-lessons.slow.test.ts",
	"test/teaching/assignments/basic-rules.slow.test.ts",
	"test/teaching/assignments/correct-command.slow.test.ts",
	"test/teaching/assignments/programs.slow.test.ts",
	"test/teaching/assignments/python.slow.test.ts",
	"test/teaching/designs/built-in-tasks.slow.test.ts",
	"test/teaching/lab-editor/task-defaults.slow.test.ts",
	"test/teaching/lessons/student-model.slow.test.ts",
	"test/teaching/marking/anonymous-classes.slow.test.ts",
	"test/teaching/marking/deadlines.slow.test.ts",
	"test/teaching/marking/generated-classes.slow.test.ts",
	"test/teaching/marking/generated-terms.slow.test.ts",
	"test/teaching/marking/list-changes.slow.test.ts",
	"test/teaching/marking/reviews.slow.test.ts",
	"test/teaching/marking/teacher-input.slow.test.ts",
];

/** A hand-in is marked, and a session verified, by running it again. So every executor must give the same events. */
const repeatability = [
	"test/programs/sandbox/python-executors.slow.test.ts",
	"test/simulator/kernel/executors.slow.test.ts",
	"test/simulator/kernel/plan-round-trip.slow.test.ts",
];

/** Files that earlier releases wrote, that come from elsewhere, or that other programs read. */
const formats = [
	"src/main/export/export.slow.test.ts",
	"src/main/session-store/hostile-records.slow.test.ts",
	"src/main/session-store/recorder-client.slow.test.ts",
	"test/browser/exports/dialog.slow.test.ts",
	"test/browser/exports/drawings.slow.test.ts",
	"test/browser/exports/report.slow.test.ts",
	"test/browser/one-file/corrections.slow.test.ts",
	"test/browser/one-file/platform.slow.test.ts",
	"test/browser/one-file/released-storage.slow.test.ts",
	"test/browser/one-file/service.slow.test.ts",
	"test/hosts/cli/file-types.slow.test.ts",
	"test/hosts/cli/session.slow.test.ts",
	"test/hosts/cli/sweep-more-seeds.slow.test.ts",
	"test/hosts/exports/hostile-strings.slow.test.ts",
	"test/hosts/exports/metadata.slow.test.ts",
	"test/hosts/exports/otlp.slow.test.ts",
	"test/hosts/exports/replay.slow.test.ts",
	"test/hosts/sessions/other-version.slow.test.ts",
	"test/hosts/sessions/rules.slow.test.ts",
	"test/hosts/sessions/session-corruption.slow.test.ts",
	"test/teaching/lessons/exercise-files.slow.test.ts",
	"test/teaching/lessons/released-progress.slow.test.ts",
	"test/teaching/marking/saved-formats.slow.test.ts",
];

/** Sessions, labs, lessons, progress and marks survive a crash, a full disk, a rename and a second writer. */
const savedWork = [
	"src/main/session-store/one-file.slow.test.ts",
	"test/hosts/batches.slow.test.ts",
	"test/hosts/cli/sweep.slow.test.ts",
	"test/hosts/cli/terminal-closed.slow.test.ts",
	"test/hosts/disk-full.slow.test.ts",
	"test/hosts/documents/file-saver.slow.test.ts",
	"test/hosts/documents/session-documents.slow.test.ts",
	"test/hosts/editor-killed.slow.test.ts",
	"test/hosts/error-handling.slow.test.ts",
	"test/hosts/exports/cancellation.slow.test.ts",
	"test/hosts/exports/output-file.slow.test.ts",
	"test/hosts/killed-host.slow.test.ts",
	"test/hosts/lab-editor.slow.test.ts",
	"test/hosts/lesson-editor.slow.test.ts",
	"test/hosts/library-mounts.slow.test.ts",
	"test/hosts/library-usage.slow.test.ts",
	"test/hosts/live-copy.slow.test.ts",
	"test/hosts/notes.slow.test.ts",
	"test/hosts/one-file.slow.test.ts",
	"test/hosts/own-lab.slow.test.ts",
	"test/hosts/rename-edge-cases.slow.test.ts",
	"test/hosts/rename-live.slow.test.ts",
	"test/hosts/sessions/session-killed.slow.test.ts",
	"test/hosts/sessions/session-mounts.slow.test.ts",
	"test/hosts/shared-library.slow.test.ts",
	"test/hosts/shutdown.slow.test.ts",
	"test/hosts/trash.slow.test.ts",
	"test/teaching/assignments/start-page.slow.test.ts",
	"test/teaching/courses/install-course.slow.test.ts",
	"test/teaching/lab-editor/editor-modules.slow.test.ts",
	"test/teaching/lab-editor/editor-programs.slow.test.ts",
	"test/teaching/lab-editor/editor-window.slow.test.ts",
	"test/teaching/lessons/exercise-code.slow.test.ts",
	"test/teaching/marking/two-processes.slow.test.ts",
	"test/teaching/progress/learners.slow.test.ts",
	"test/teaching/progress/merge-property.slow.test.ts",
	"test/teaching/progress/processes.slow.test.ts",
];

/** In every lab, what the product says of a run's health and load is true, and so are the stories of its failures. */
const health = [
	"test/hosts/traffic.slow.test.ts",
	"test/simulator/health/sample.slow.test.ts",
	"test/simulator/pictures/first-experiments.slow.test.ts",
	"test/simulator/pictures/gauges.slow.test.ts",
	"test/simulator/pictures/shelves/agreement.slow.test.ts",
	"test/simulator/pictures/shelves/coordination.slow.test.ts",
	"test/simulator/pictures/shelves/health-checks.slow.test.ts",
	"test/simulator/pictures/shelves/logs-and-keys.slow.test.ts",
	"test/simulator/pictures/shelves/pair-and-carts.slow.test.ts",
	"test/simulator/pictures/shelves/storage.slow.test.ts",
	"test/simulator/pictures/shelves/work-and-clocks.slow.test.ts",
	"test/simulator/pictures/status.slow.test.ts",
	"test/simulator/why/overlapping-faults.slow.test.ts",
];

/** The checks agree with an audit of the nodes' real state, and every client recovers. */
const serviceAudits = [
	"test/simulator/audits/broadcast.slow.test.ts",
	"test/simulator/audits/carts.slow.test.ts",
	"test/simulator/audits/clients.slow.test.ts",
	"test/simulator/audits/database.slow.test.ts",
	"test/simulator/audits/drives.slow.test.ts",
	"test/simulator/audits/files.slow.test.ts",
	"test/simulator/audits/jobs.slow.test.ts",
	"test/simulator/audits/logical-clocks.slow.test.ts",
	"test/simulator/audits/pair.slow.test.ts",
	"test/simulator/audits/quorum-store.slow.test.ts",
	"test/simulator/audits/shop.slow.test.ts",
	"test/simulator/audits/store.slow.test.ts",
	"test/simulator/audits/tickets.slow.test.ts",
];

/** The main workflows in Chromium, above all those that end in a mark or a saved file. */
const workflows = [
	"test/browser/e2e/assignment-cards.slow.test.ts",
	"test/browser/e2e/assignment.slow.test.ts",
	"test/browser/e2e/course.slow.test.ts",
	"test/browser/e2e/design.slow.test.ts",
	"test/browser/e2e/editor.slow.test.ts",
	"test/browser/e2e/lesson-editor.slow.test.ts",
	"test/browser/marking/criteria-window.slow.test.ts",
	"test/browser/marking/deadline-window.slow.test.ts",
	"test/browser/marking/gradebooks-window.slow.test.ts",
	"test/browser/marking/partners-window.slow.test.ts",
	"test/browser/marking/window.slow.test.ts",
	"test/browser/one-file/assignments.slow.test.ts",
	"test/browser/one-file/storage.slow.test.ts",
	"test/browser/progress/window.slow.test.ts",
	"test/browser/window/timeline-states.slow.test.ts",
	"test/browser/window/try-the-fix.slow.test.ts",
];

export const gateFiles: readonly string[] = [
	...marks,
	...repeatability,
	...formats,
	...savedWork,
	...health,
	...serviceAudits,
	...workflows,
];
