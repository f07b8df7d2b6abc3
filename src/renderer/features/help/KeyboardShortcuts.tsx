/**
 * The keyboard shortcuts dialog, generated from the table of window actions. In the lab editor it lists the editor's
 * keys.
 */
import type { ReactElement } from "react";
import {
	type ActionGroup,
	actionGroups,
	listKeys,
	type WindowActionEntry,
	windowActions,
} from "../../../contract/window-actions.ts";
import { useApp } from "../../parts/context.ts";
import { Dialog } from "../../parts/Dialog.tsx";
import { Scroll } from "../../parts/Scroll.tsx";
import { formatShortcut } from "../../strings/key-names.ts";
import { strings } from "../../strings.ts";

interface ShortcutRow {
	readonly text: string;
	readonly keys: readonly string[];
}

interface ShortcutGroup {
	readonly title: string;
	readonly rows: readonly ShortcutRow[];
}

/** Merges actions with the same `line`, such as the views on keys 1 to 8, into one row. */
function buildRows(entries: readonly Omit<WindowActionEntry, "id">[]): readonly ShortcutRow[] {
	const rowsByLabel = new Map<string, ShortcutRow>();
	for (const { text, line, keys = [] } of entries) {
		if (keys.length === 0) continue;
		const label = line === undefined ? text : strings.keys.lines[line];
		rowsByLabel.set(label, { text: label, keys: [...(rowsByLabel.get(label)?.keys ?? []), ...keys] });
	}
	return [...rowsByLabel.values()];
}

/** `1 2 3 4 5 6 7` is shown as `1 … 7`. */
function abbreviateKeys(keys: readonly string[]): readonly string[] {
	return keys.length > 3 && keys.every((key) => /^\d$/.test(key)) ? [`${keys[0]} … ${keys.at(-1)}`] : keys;
}

function groupOf(id: ActionGroup): ShortcutGroup {
	return {
		title: strings.keys.groups[id],
		rows: buildRows([...windowActions, ...listKeys].filter(({ group }) => group === id)),
	};
}

/** Chosen so that the columns have similar heights. */
const groupsByColumn: readonly (readonly ActionGroup[])[] = [["time"], ["selection", "sessions"], ["views", "lists"]];

type Columns = readonly (readonly ShortcutGroup[])[];

const windowColumns: Columns = groupsByColumn.map((ids) => actionGroups.filter((id) => ids.includes(id)).map(groupOf));
const editorColumns: Columns = strings.editor.shortcuts.map((group) => [group]);

export function KeyboardShortcuts(): ReactElement {
	const app = useApp();
	const { page, current, lesson } = app.state;
	const columns = page === "editor" && current === null && lesson === null ? editorColumns : windowColumns;
	return (
		<Dialog title={strings.keys.title} onClose={() => app.openDialog(null)}>
			<Scroll className="keys" label={strings.keys.title}>
				{columns.map((groups) => (
					<div key={groups[0]?.title} className="keys-column">
						{groups.map((group) => (
							<ShortcutList key={group.title} group={group} />
						))}
					</div>
				))}
			</Scroll>
			<div className="keys-foot">
				<p className="soft" style={{ flex: 1 }}>
					{strings.keys.accessibilityNote}
				</p>
				<button type="button" className="button" onClick={() => app.openHelp("docs/reference/glossary.md")}>
					{strings.keys.glossary}
				</button>
				<button type="button" className="button" onClick={() => void app.showAbout()}>
					{strings.app.aboutButton}
				</button>
			</div>
		</Dialog>
	);
}

function ShortcutList({ group: { title, rows } }: { readonly group: ShortcutGroup }): ReactElement {
	return (
		<section>
			<h3 className="label">{title}</h3>
			<dl>
				{rows.map(({ text, keys }) => (
					<div key={text}>
						<dt>
							{abbreviateKeys(keys).map((key) => (
								<kbd key={key}>{formatShortcut(key)}</kbd>
							))}
						</dt>
						<dd>{text}</dd>
					</div>
				))}
			</dl>
		</section>
	);
}
