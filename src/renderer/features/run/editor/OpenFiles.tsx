/** Connects the open files to the run and to their drafts, also while their tabs are not selected. Renders nothing. */
import { type ReactElement, useEffect } from "react";
import { editorText, editorVersion } from "../../../../os/shell/fact-names.ts";
import type { Laptop } from "../../../../os/shell/view/model.ts";
import type { FactEntry } from "../../../../shared/projection/latest-facts.ts";
import { selectFacts } from "../../../../shared/view/members.ts";
import { useApp, useRun, useRunState } from "../../../parts/context.ts";
import { useStore } from "../../../state/store.ts";
import { noFacts, useRunFacts } from "../../../views/drawing/use-run-facts.ts";
import { readFactsBefore } from "../../../views/shell/read-facts.ts";
import { useLaptops, useLaptopTerminal } from "../../../views/shell/use-transcript.ts";
import { isModified, type OpenFile, type PendingSave } from "../state/editor/open-file.ts";
import type { RunController } from "../state/run-controller.ts";
import { tabOfFile } from "../state/run-state.ts";
import { decodeFile } from "./editor-files.ts";
import { findSaveOutcome } from "./save-file.ts";

const versionFacts = [editorVersion];

export function OpenFiles(): ReactElement | null {
	const { noteDrafts } = useApp();
	const { editor } = useRun();
	const session = useRunState(({ run }) => run.session);
	const files = useStore(editor.store, (state) => state.files);
	useEffect(() => editor.restore(noteDrafts, session), [editor, noteDrafts, session]);
	return files.length === 0 ? null : <Followers files={files} />;
}

function Followers({ files }: { readonly files: readonly OpenFile[] }): readonly ReactElement[] {
	const facts = useRunFacts(useRun(), versionFacts);
	return files.map((file) => <Follower key={file.path} file={file} facts={facts} />);
}

interface FileProps {
	readonly file: OpenFile;
}

function Follower({ file, facts }: FileProps & { readonly facts: readonly FactEntry[] }): ReactElement | null {
	const pending = useStore(file.store, (state) => state.pending);
	useKeptFileDraft(file);
	useShownVersion(file, facts);
	return pending?.afterUs == null ? null : <SaveWatcher file={file} save={pending} />;
}

function useKeptFileDraft(file: OpenFile): void {
	const { noteDrafts } = useApp();
	const session = useRunState(({ run }) => run.session);
	useEffect(() => {
		const keep = (): void => {
			const { laptop, path, state } = file;
			const draft = { text: state.text, file: { laptop, path, version: state.base.version } };
			noteDrafts.setFile(session, path, isModified(state) ? draft : null);
		};
		keep();
		return file.store.subscribe(keep);
	}, [noteDrafts, session, file]);
}

async function readText(
	run: RunController,
	path: string,
	announcement: Parameters<typeof readFactsBefore>[1],
	signal: AbortSignal,
): Promise<string | undefined> {
	const facts = await readFactsBefore(run, announcement, signal);
	const texts = facts === undefined ? [] : selectFacts(facts, editorText).toSorted((a, b) => a.index - b.index);
	const content = texts.findLast(({ value }) => value.path === path)?.value.content;
	return content && decodeFile(content);
}

function useShownVersion(file: OpenFile, facts: readonly FactEntry[]): void {
	const run = useRun();
	const isLoaded = facts !== noFacts;
	const versions = selectFacts({ facts, nameOf: () => editorVersion }, editorVersion);
	const latest = versions.findLast(({ key }) => key === file.path);
	const { node = 0, atUs = 0, index = 0 } = latest ?? {};
	const version = latest?.value.version;
	useEffect(() => {
		if (!isLoaded) return;
		if (version === undefined) return file.show("unopened");
		const reading = new AbortController();
		void readText(run, file.path, { node, atUs, index }, reading.signal).then((text) => {
			if (!reading.signal.aborted) file.show(text === undefined ? "unopened" : { version, text });
		});
		return () => reading.abort();
	}, [run, file, isLoaded, version, node, atUs, index]);
}

type SaveProps = FileProps & { readonly save: PendingSave };

function SaveWatcher(props: SaveProps): ReactElement | null {
	const laptop = useLaptops(useRun()).find(({ node }) => node === props.file.laptop);
	return laptop === undefined ? null : <AnswerWatcher {...props} laptop={laptop} />;
}

function AnswerWatcher({ file, save, laptop }: SaveProps & { readonly laptop: Laptop }): null {
	const run = useRun();
	const { lines } = useLaptopTerminal(run, laptop).transcript;
	const isRewound = useRunState(({ cursorUs }) => cursorUs !== null);
	useEffect(() => {
		const notice = findSaveOutcome(save, { lines, laptopName: laptop.name });
		if (notice !== undefined) file.endSave(save, notice);
		else if (isRewound) file.abandonSave();
		// The user may have turned to another tab, and must not take the file for saved.
		if (notice) run.panels.showTab(tabOfFile(file.path));
	}, [run, file, save, lines, laptop.name, isRewound]);
	return null;
}
