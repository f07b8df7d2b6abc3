/** Compares a course's lessons with their runs, as the lesson editor does. That is slow, so saving never waits for it. */
import type { LabClient } from "../../../../contract/client.ts";
import { QuorateError } from "../../../../shared/errors.ts";
import type { CourseItem } from "../../../../teaching/course/course.ts";
import { LatestRequest } from "../../../state/latest-request.ts";
import { Store } from "../../../state/store.ts";
import { strings } from "../../../strings.ts";

interface LessonTestsState {
	/** By lesson id. */
	readonly problems: ReadonlyMap<string, readonly string[]>;
	/** The title of the lesson that is being tested. */
	readonly running: string | null;
}

export class LessonTests {
	readonly store = new Store<LessonTestsState>({ problems: new Map(), running: null });
	readonly #client: LabClient;
	/** By lesson id: the hashes of the files that were tested. */
	readonly #testedVersions = new Map<string, string>();
	readonly requests = new LatestRequest<readonly CourseItem[]>({
		run: async (lessons, signal) => {
			for (const lesson of lessons) if (!signal.aborted) await this.#test(lesson, signal);
		},
	});

	constructor(client: LabClient) {
		this.#client = client;
	}

	async #test({ id, title }: CourseItem, signal: AbortSignal): Promise<void> {
		const report = (messages: readonly string[]): void =>
			this.store.set({ problems: new Map(this.store.get().problems).set(id, messages), running: null });
		try {
			const document = await this.#client.call("lessonEditor.read", { kind: "library", id });
			const versions = JSON.stringify(document.base);
			if (this.#testedVersions.get(id) === versions) return;
			this.#testedVersions.set(id, versions);
			this.store.set({ running: title });
			const { problems } = await this.#client.call("lessonEditor.test", document, { signal });
			const found = problems.filter(({ severity }) => severity !== "info");
			report(found.map(({ line, message }) => `“${title}”, line ${line}: ${message}`));
		} catch (error) {
			if (!(error instanceof QuorateError) || error.code === "internal") throw error;
			report([strings.coursePlan.untested(title, error.message)]);
		}
	}
}
