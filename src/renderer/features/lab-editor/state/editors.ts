/**
 * Opens and closes the lab editor, moves between it and its runs, and manages the library's labs and drafts. No
 * rendering.
 */
import type { CallReply, CallRequest } from "../../../../contract/calls.ts";
import type { Outline } from "../../../../lab-editor/model.ts";
import type { Plan } from "../../../../shared/plan/plan.ts";
import type { AppHost } from "../../../shell/app-host.ts";
import type { EditorRoute, LabSource } from "../../../shell/editor-route.ts";
import type { RunView } from "../../../state/contract-types.ts";
import { ignoreEndedRun, reportUnless } from "../../../state/ignore-rejection.ts";
import { Store } from "../../../state/store.ts";
import { strings } from "../../../strings.ts";
import { canAdvance } from "../../run/state/commands/run-commands.ts";
import type { FreePlay } from "../../start/state/free-play.ts";
import type { EditorController, EditorHost } from "./editor-controller.ts";

const labels = strings.editor;

export type ListedDraft = CallReply<"drafts.list">["drafts"][number];

export interface EditorsHost extends EditorHost, Pick<AppHost, "goHome" | "storedRuns"> {
	readonly state: Pick<AppHost["state"], "labs" | "runs">;
	readonly freePlay: Pick<FreePlay, "open">;
	/** @returns undefined if the run did not start; the user has been notified */
	start(request: CallRequest<"runs.start">): Promise<RunView | undefined>;
}

const hasScenario = (outline: Outline | null | undefined): boolean =>
	outline?.entries.some(({ kind }) => kind === "scenario") === true;

export class Editors {
	readonly store = new Store<{
		readonly current: EditorController | null;
		readonly route: EditorRoute | null;
		readonly drafts: readonly ListedDraft[];
	}>({
		current: null,
		route: null,
		drafts: [],
	});
	readonly #host: EditorsHost;
	/** The session of the last run that the editor started. */
	#trialSession: string | null = null;
	#isStarting = false;
	#closed = Promise.resolve();
	#lastOpeningId = 0;

	constructor(host: EditorsHost) {
		this.#host = host;
	}

	get current(): EditorController | null {
		return this.store.get().current;
	}

	/** A library lab continues with its unsaved changes, if it has any. */
	async open(source: LabSource): Promise<void> {
		await this.refreshDrafts();
		const draft =
			source.kind === "library" ? this.store.get().drafts.find(({ lab }) => lab === source.lab)?.draft : undefined;
		if ((await this.restore({ draft: draft ?? null, source })) && draft !== undefined)
			this.#host.notify("note", labels.draftRestored);
	}

	async openSession(session: string): Promise<void> {
		const run = await this.#host.storedRuns.open(session);
		if (run !== undefined) await this.open({ kind: "run", runId: run.id });
	}

	/** Shows the editor of a draft or, if that is gone, of the source. @returns false if it could not be opened */
	async restore(
		route: { readonly draft: string | null; readonly source: LabSource | null } & Pick<EditorRoute, "showsProgram">,
	): Promise<boolean> {
		if (route.draft === null || route.draft !== this.store.get().route?.draft) {
			const openingId = ++this.#lastOpeningId;
			await this.#closed;
			const ownLabs = this.#host.state.labs.filter(({ isOwn }) => isOwn);
			const titles = [...ownLabs, ...this.store.get().drafts].map(({ title }) => title);
			const editor = await this.#host.attempt(
				import("./open-editor.ts").then(({ openEditor }) => openEditor(this.#host, route, titles)),
			);
			if (editor === undefined) return false;
			if (openingId !== this.#lastOpeningId) return editor.close().then(() => false);
			this.#replace(editor);
			if (route.showsProgram) await editor.openProgram();
		}
		this.show();
		return true;
	}

	/** Returns to the open editor, and ends the run that it started. */
	show(): void {
		this.#host.goHome("editor");
		this.#endTrialRun();
	}

	/** Unsaved changes stay in the draft. */
	close(): void {
		this.#lastOpeningId++;
		this.#replace(null);
	}

	/**
	 * Opens free play, unless the lab has a scenario.
	 * @param options.startPaused for a sweep, which never uses free play
	 * @returns false if no run has started
	 */
	async run({ startPaused = false }: { readonly startPaused?: boolean } = {}): Promise<boolean> {
		if (this.#isStarting) return false;
		this.#isStarting = true;
		try {
			const request = await this.current?.runRequest();
			if (request === undefined) return false;
			const run = await (startPaused || hasScenario(this.current?.editing.state.outline)
				? this.#host.start({ ...request, startPaused })
				: this.#host.freePlay.open({ ...request, speed: 1 }));
			this.#trialSession = run?.session ?? null;
			return run !== undefined;
		} finally {
			this.#isStarting = false;
		}
	}

	/** Makes the scenario of a run's lab repeat that run, and shows the editor. */
	async keepScenario({ id: runId, labId, title, variant, virtualUs: reachedUs }: RunView): Promise<void> {
		const { client } = this.#host;
		const replies = await this.#host.attempt(
			Promise.all([
				client.call("editor.scenario", { runId }),
				client.call("editor.read", { origin: { kind: "run", runId } }),
				client.call("runs.setup", { runId }),
				client.call("runs.describe", { runId }),
			]),
		);
		if (replies === undefined) return;
		const [{ lines, hasSkips, files }, { document }, { freePlay, withoutScenario }, described] = replies;
		// The schema types the plan's tuples as arrays; the contract has already validated it.
		const plan = described.plan as unknown as Plan;
		if (lines.length === 0) return this.#host.notify("note", labels.noCommands);
		if (this.current?.editing.document.matches(document.text)) this.show();
		else {
			const lab = await this.#findInLibrary({ labId, title, text: document.text });
			const source: LabSource = lab === undefined ? { kind: "run", runId } : { kind: "library", lab };
			if (!(await this.restore({ draft: null, source }))) return;
		}
		const editing = this.current?.editing;
		const playedScenario = freePlay !== true && withoutScenario !== true;
		const replaces = !playedScenario && hasScenario(editing?.state.outline);
		if (!editing?.apply({ kind: "keepRun", plan, lines, hasScenario: playedScenario, reachedUs })) return;
		if (files !== undefined) this.current?.addFiles(files);
		editing.showSection(variant === "" ? "scenario" : "variant");
		this.#host.notify("note", (replaces ? labels.replacedScenario : labels.addedToScenario)(lines.length));
		if (hasSkips === true) this.#host.notify("warning", labels.skipsNotKept);
	}

	async refreshDrafts(): Promise<void> {
		await this.#closed;
		const reply = await this.#host.attempt(this.#host.client.call("drafts.list", {}));
		if (reply !== undefined) this.store.set({ drafts: reply.drafts });
	}

	/** Offers to undo it. */
	async discardDraft({ draft, title }: ListedDraft): Promise<void> {
		const { client } = this.#host;
		const change = (request: Promise<unknown>): Promise<unknown> =>
			this.#host.attempt(request).finally(() => this.refreshDrafts());
		const found = (await this.#host.attempt(client.call("drafts.read", { draft })))?.found;
		if (found == null) return this.refreshDrafts();
		if ((await change(client.call("drafts.discard", { draft, version: found.version }))) === undefined) return;
		const perform = (): void =>
			void change(client.call("drafts.write", { draft, version: null, title, document: found.document }));
		this.#host.notify("note", labels.draftDiscarded(title), { action: { label: labels.undo, perform } });
	}

	/** The library lab with this text. Its folder is named after the id in the text, or else after the title. */
	async #findInLibrary(
		wanted: Pick<RunView, "labId" | "title"> & { readonly text: string },
	): Promise<string | undefined> {
		for (const { id: lab, title, isOwn } of this.#host.state.labs) {
			if (!isOwn || (lab !== wanted.labId && title !== wanted.title)) continue;
			const reply = await this.#host.client
				.call("editor.read", { origin: { kind: "library", lab } })
				.catch(reportUnless("lab-not-found"));
			if (reply?.document.text.replaceAll("\r", "") === wanted.text.replaceAll("\r", "")) return lab;
		}
		return undefined;
	}

	#replace(editor: EditorController | null): void {
		if (this.current !== null) this.#closed = this.current.close();
		const publish = (): void => {
			const state = editor?.store.get();
			const route =
				state === undefined
					? null
					: { draft: state.draft, source: state.source, ...(state.code !== null && { showsProgram: true as const }) };
			if (this.current === editor) this.store.set({ route });
		};
		this.store.set({ current: editor });
		editor?.store.subscribe(publish);
		publish();
	}

	/** Otherwise each try would occupy one of the few live runs. The session stays. */
	#endTrialRun(): void {
		const { client, state } = this.#host;
		for (const run of state.runs)
			if (run.session === this.#trialSession && canAdvance(run))
				client.call("runs.stop", { runId: run.id }).catch(ignoreEndedRun);
		this.#trialSession = null;
	}
}
