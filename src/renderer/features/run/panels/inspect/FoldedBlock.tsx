/** A long section of an inspector, which the user opens by its heading. */
import { ChevronDown, ChevronRight } from "lucide-react";
import type { ReactElement, ReactNode } from "react";
import { useStore } from "../../../../state/store.ts";
import { inspectorView } from "./inspector-view.ts";

interface FoldedBlockProps {
	readonly flag: Exclude<keyof ReturnType<typeof inspectorView.get>, "isThreadWanted">;
	readonly className?: string;
	readonly title: string;
	readonly hint?: string;
	/** At the end of the heading's row, also while the section is folded. */
	readonly mark?: ReactNode;
	readonly children: ReactNode;
}

export function FoldedBlock({ flag, className = "", title, hint, mark, children }: FoldedBlockProps): ReactElement {
	const isOpen = useStore(inspectorView, (state) => state[flag]);
	const Chevron = isOpen ? ChevronDown : ChevronRight;
	return (
		<section className={`block is-foldable ${className}`}>
			<header>
				<h3>
					<button
						type="button"
						className="block-toggle"
						aria-expanded={isOpen}
						onClick={() => inspectorView.set({ [flag]: !isOpen })}
					>
						<Chevron className="block-chevron" aria-hidden="true" /> {title}
					</button>
				</h3>
				{hint !== undefined && <span className="soft">{hint}</span>}
				{mark}
			</header>
			{isOpen && <div>{children}</div>}
		</section>
	);
}
