/** The name of a file's tab, with a dot while the file has unsaved changes. */
import type { ReactElement } from "react";
import { useRun } from "../../../parts/context.ts";
import { useStore } from "../../../state/store.ts";
import { strings } from "../../../strings.ts";
import { isModified, type OpenFile } from "../state/editor/open-file.ts";
import "./file-view.css";

export function FileTabName({ path }: { readonly path: string }): ReactElement {
	const { editor } = useRun();
	const file = useStore(editor.store, () => editor.find(path));
	return (
		<>
			<bdi className="file-tab-name" title={path}>
				{path}
			</bdi>
			{file !== undefined && <UnsavedDot file={file} />}
		</>
	);
}

function UnsavedDot({ file }: { readonly file: OpenFile }): ReactElement | null {
	if (!useStore(file.store, isModified)) return null;
	return <span className="file-tab-dot" role="img" aria-label={strings.fileEditor.unsaved} />;
}
