/** The lab file. Folded away, only its heading remains. */
import { ChevronDown, ChevronUp } from "lucide-react";
import { type ReactElement, type ReactNode, useEffect, useRef } from "react";
import { strings } from "../../strings.ts";
import { useEditing, useEditingState } from "./context.ts";
import { mountTextView } from "./text-view.ts";

const labels = strings.editor;

/** @param children shown in the pane's heading row */
export function TextPane({ children }: { readonly children: ReactNode }): ReactElement {
	const editing = useEditing();
	const isShown = useEditingState((state) => state.isTextShown);
	const Icon = isShown ? ChevronDown : ChevronUp;
	return (
		<section className="editor-file" aria-label={labels.fileName}>
			<div className="pane-head">
				<h2>
					<button
						type="button"
						className="button quiet"
						aria-expanded={isShown}
						title={isShown ? labels.hideText : labels.showText}
						onClick={() => editing.showText(!isShown)}
					>
						<Icon aria-hidden="true" /> {labels.fileName}
					</button>
				</h2>
				{children}
			</div>
			{isShown && <Text />}
		</section>
	);
}

export function Text(): ReactElement {
	const editing = useEditing();
	const host = useRef<HTMLDivElement>(null);
	useEffect(() => (host.current === null ? undefined : mountTextView(host.current, editing)), [editing]);
	return <div className="editor-text" ref={host} />;
}
