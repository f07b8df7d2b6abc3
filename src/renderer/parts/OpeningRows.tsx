/** Shows that a teacher's file is being opened. A backup can take minutes, because its key marks the class. */
import type { ReactElement } from "react";
import { useStore } from "../state/store.ts";
import { strings } from "../strings.ts";
import { useApp } from "./context.ts";

export function OpeningRows(): ReactElement {
	const files = useStore(useApp().teaching.store, ({ opening }) => opening);
	return (
		<div role="status">
			{[...new Set(files.map(({ name }) => strings.merging.opening(name)))].map((text) => (
				<div key={text} className="notice work running">
					<div>
						<p>{text}</p>
						<progress aria-label={text} />
					</div>
				</div>
			))}
		</div>
	);
}
