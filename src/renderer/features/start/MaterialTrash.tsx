/** Deletes a lab or lesson of the library, and lists the deleted ones. */
import { Trash2, Undo2 } from "lucide-react";
import { type ReactElement, useEffect, useState } from "react";
import type { CallReply } from "../../../contract/calls.ts";
import type { Material } from "../../../contract/editor-calls.ts";
import { ConfirmDialog } from "../../parts/ConfirmDialog.tsx";
import { useApp } from "../../parts/context.ts";
import { useStore } from "../../state/store.ts";
import { strings } from "../../strings.ts";
import { formatDate } from "./SessionRow.tsx";
import { materialTrashStrings as labels } from "./strings/material-trash.ts";

export function TrashButton({
	label,
	onClick,
}: {
	readonly label: string;
	readonly onClick: () => void;
}): ReactElement {
	return (
		<button type="button" className="button quiet icon" aria-label={label} title={label} onClick={onClick}>
			<Trash2 aria-hidden="true" />
		</button>
	);
}

/** Asks first if a lesson or course uses the material. */
export function DeleteButton({ kind, id, title }: Material & { readonly title: string }): ReactElement {
	const app = useApp();
	const [uses, setUses] = useState<CallReply<"editor.findUses"> | null>(null);
	const trash = async (): Promise<void> => {
		const { trashed } = await app.client.call("editor.trash", { kind, id });
		const perform = (): void => void app.attempt(app.client.call("editor.restore", { kind, trashed }));
		app.notify("note", labels.deleted(title), { action: { label: strings.editor.undo, perform } });
	};
	const askOrTrash = async (): Promise<void> => {
		const found = await app.client.call("editor.findUses", { kind, id });
		if (found.lessons.length + found.courses.length === 0) await trash();
		else setUses(found);
	};
	return (
		<>
			<TrashButton label={labels.delete(title)} onClick={() => void app.attempt(askOrTrash())} />
			{uses !== null && (
				<ConfirmDialog
					title={labels.confirmTitle(title)}
					text={labels.uses(kind, uses)}
					confirmLabel={labels.confirm(kind)}
					onConfirm={() => void app.attempt(trash())}
					onClose={() => setUses(null)}
				/>
			)}
		</>
	);
}

export function DeletedList({ kind }: Pick<Material, "kind">): ReactElement | null {
	const app = useApp();
	const listed = useStore(app.store, (state) => (kind === "lab" ? state.labs : state.lessons));
	const [items, setItems] = useState<CallReply<"editor.listTrash">["items"]>([]);
	// biome-ignore lint/correctness/useExhaustiveDependencies: the trash changes together with the listing
	useEffect(() => {
		let isCurrent = true;
		void app.attempt(app.client.call("editor.listTrash", { kind })).then((reply) => {
			if (isCurrent && reply !== undefined) setItems(reply.items);
		});
		return () => {
			isCurrent = false;
		};
	}, [app, kind, listed]);
	const restore = async ({ trashed, title }: (typeof items)[number]): Promise<void> => {
		await app.client.call("editor.restore", { kind, trashed });
		app.notify("note", labels.restored(title));
	};
	if (items.length === 0) return null;
	return (
		<details className="own-labs deleted-material">
			<summary>{labels.heading(kind, items.length)}</summary>
			<ul className="rows">
				{items.map((item) => (
					<li key={item.trashed}>
						<span>
							<strong>{item.title}</strong>
							<small>{formatDate(item.deletedMs)}</small>
						</span>
						<button
							type="button"
							className="button"
							aria-label={labels.restoreItem(item.title)}
							onClick={() => void app.attempt(restore(item))}
						>
							<Undo2 aria-hidden="true" /> {labels.restore}
						</button>
					</li>
				))}
			</ul>
		</details>
	);
}
