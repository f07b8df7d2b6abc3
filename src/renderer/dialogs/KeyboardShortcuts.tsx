/** The keyboard shortcuts dialog, generated from the table of window actions. */
import type { ReactElement } from "react";
import { type ActionGroup, actionGroups, listKeys, type WindowActionEntry, windowActions } from "../../shared/window-actions.ts";
import { useApp } from "../parts/context.ts";
import { Dialog } from "../parts/Dialog.tsx";
import { Scroll } from "../parts/Scroll.tsx";
import { strings } from "../strings.ts";

interface ShortcutRow {
	readonly text: string;
	readonly keys: readonly string[];
}

interface ShortcutGroup {
	readonly id: ActionGroup;
	readonly lines: readonly ShortcutRow[];
}

/** Merges actions with the same `line`, such as the views on keys 1 to 7, into one row. */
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

const shortcutGroups: readonly ShortcutGroup[] = actionGroups.map((id) => ({
	id,
	lines: buildRows([...windowActions, ...listKeys].filter(({ group }) => group === id)),
}));

/** Chosen so that the columns have similar heights. */
const columns: readonly (readonly ActionGroup[])[] = [["time"], ["selection", "sessions"], ["views", "lists"]];

export function KeyboardShortcuts(): ReactElement {
	const app = useApp();
	return (
		<Dialog title={strings.keys.title} onClose={() => app.openDialog(null)}>
			<Scroll className="keys" label={strings.keys.title}>
				{columns.map((ids) => (
					<div key={ids.join()} className="keys-column">
						{shortcutGroups
							.filter(({ id }) => ids.includes(id))
							.map((group) => (
								<ShortcutList key={group.id} group={group} />
							))}
					</div>
				))}
			</Scroll>
			<div className="keys-foot">
				<p className="soft" style={{ flex: 1 }}>
					{strings.keys.accessibilityNote}
				</p>
				<button type="button" className="button" onClick={() => app.openDialog({ kind: "glossary" })}>
					{strings.keys.glossary}
				</button>
				<button type="button" className="button" onClick={() => void app.showAbout()}>
					{strings.app.aboutButton}
				</button>
			</div>
		</Dialog>
	);
}

function ShortcutList({ group: { id, lines } }: { readonly group: ShortcutGroup }): ReactElement {
	return (
		<section>
			<h3 className="label">{strings.keys.groups[id]}</h3>
			<dl>
				{lines.map(({ text, keys }) => (
					<div key={text}>
						<dt>
							{abbreviateKeys(keys).map((key) => (
								<kbd key={key}>{key}</kbd>
							))}
						</dt>
						<dd>{text}</dd>
					</div>
				))}
			</dl>
		</section>
	);
}
