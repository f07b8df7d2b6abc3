/** The lesson's text and files, with the Insert menu above and the problems below. */

import * as Menu from "@radix-ui/react-dropdown-menu";
import { Plus, Trash2 } from "lucide-react";
import { type ReactElement, useEffect, useRef } from "react";
import { exampleKinds } from "../../../teaching/lesson-editor/examples.ts";
import { lessonFileName } from "../../../teaching/lesson-editor/lesson-document.ts";
import { useFilePicker } from "../../parts/FilePicker.tsx";
import { MenuItem } from "../../parts/Menu.tsx";
import { PickButton } from "../../parts/PickButton.tsx";
import { useStore } from "../../state/store.ts";
import { strings } from "../../strings.ts";
import { focusTextView } from "../lab-editor/text-view.ts";
import { mountSourceView } from "./source-view.ts";
import { addFiles, insertExample, insertInline } from "./state/insertions.ts";
import type { LessonEditor } from "./state/lesson-editor.ts";
import { lessonEditorStrings as labels } from "./strings.ts";

interface PaneProps {
	readonly editor: LessonEditor;
}

export function SourcePane({ editor }: PaneProps): ReactElement {
	const files = useStore(editor.store, (state) => state.files);
	const shownFile = useStore(editor.store, (state) => state.shownFile);
	const host = useRef<HTMLDivElement>(null);
	useEffect(
		() => (host.current === null ? undefined : mountSourceView(host.current, editor, shownFile)),
		[editor, shownFile],
	);
	const remove = (): void => {
		const perform = (): void => editor.putFiles(files.filter(({ name }) => name === shownFile));
		editor.removeFile(shownFile);
		editor.host.notify("note", labels.removed(shownFile), { action: { label: strings.editor.undo, perform } });
	};
	return (
		<section className="lesson-source" aria-label={labels.source}>
			<div className="pane-head">
				<InsertMenu editor={editor} />
				<select
					className="select"
					aria-label={labels.file}
					value={shownFile}
					onChange={({ target }) => editor.store.set({ shownFile: target.value })}
				>
					{[{ name: lessonFileName }, ...files].map(({ name }) => (
						<option key={name}>{name}</option>
					))}
				</select>
				{shownFile !== lessonFileName && (
					<button
						type="button"
						className="button quiet icon"
						aria-label={labels.removeFile(shownFile)}
						onClick={remove}
					>
						<Trash2 aria-hidden="true" />
					</button>
				)}
				<PickButton label={labels.addFiles} onPick={(picked) => void addFiles(editor, picked)} />
			</div>
			<div className="editor-text" ref={host} />
			<Problems editor={editor} />
		</section>
	);
}

function InsertMenu({ editor }: PaneProps): ReactElement {
	const picker = useFilePicker({
		label: labels.picture,
		accept: ".png,.jpg,.jpeg,.gif,.webp,.svg",
		isSingle: true,
		onPick: (files) => void addFiles(editor, files, { isInserted: true }),
	});
	const focusText = (event: Event): void => {
		event.preventDefault();
		focusTextView();
	};
	return (
		<Menu.Root modal={false}>
			<Menu.Trigger className="button">
				<Plus aria-hidden="true" /> {labels.insert}
			</Menu.Trigger>
			<Menu.Portal>
				<Menu.Content className="menu insert-menu" align="start" onCloseAutoFocus={focusText}>
					<MenuItem label={labels.picture} onSelect={picker.pick} />
					{labels.snippets.map(({ label, ...snippet }) => (
						<MenuItem
							key={label}
							label={label}
							onSelect={() => void editor.host.attempt(insertInline(editor, snippet))}
						/>
					))}
					{exampleKinds.map((kind) => (
						<MenuItem
							key={kind}
							label={labels.examples[kind]}
							onSelect={() => void editor.host.attempt(insertExample(editor, kind))}
						/>
					))}
				</Menu.Content>
			</Menu.Portal>
			{picker.input}
		</Menu.Root>
	);
}

function Problems({ editor }: PaneProps): ReactElement {
	const { problems, findings, results, test, base, hasUnsavedChanges } = useStore(editor.store, (state) => state);
	const status = hasUnsavedChanges ? "unsaved" : base === null ? "fresh" : "saved";
	const distinct = new Map(
		[...problems, ...findings].map((problem) => [`${problem.line} ${problem.message}`, problem]),
	);
	const hasPassed = test === "done" && findings.length === 0;
	const show = (line: number): void => {
		editor.moveTo(line);
		focusTextView();
	};
	return (
		<div className="lesson-problems">
			<p role="status">
				<strong>{strings.editor.status[status]}.</strong>{" "}
				{distinct.size === 0 || test === "running" || hasPassed
					? labels.testStates[test]
					: labels.problems(distinct.size)}
			</p>
			{[...distinct.values(), ...results].map(({ severity, line, message }) => (
				<button key={`${line} ${message}`} type="button" onClick={() => show(line)}>
					<strong className={severity === "error" ? "tone-bad" : "soft"}>{labels.line(line)}</strong> {message}
				</button>
			))}
		</div>
	);
}
