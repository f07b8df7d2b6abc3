/** Shows how far the test of an assignment's runs has got: in its dialog, or in a banner once that is closed. */
import { LoaderCircle } from "lucide-react";
import type { ReactElement } from "react";
import { useStore } from "../state/store.ts";
import { strings } from "../strings.ts";
import { useApp } from "./context.ts";

export const useIsTestingSeeds = (): boolean =>
	useStore(useApp().teaching.seedTests.store, ({ progress }) => progress !== null);

export function SeedTestProgress(): ReactElement | null {
	const progress = useStore(useApp().teaching.seedTests.store, (state) => state.progress);
	if (progress === null) return null;
	return (
		<p role="status">
			<LoaderCircle className="turning" aria-hidden="true" /> {strings.making.progress(progress.done, progress.total)}
		</p>
	);
}

export function SeedTestRow(): ReactElement {
	const app = useApp();
	const progress = useStore(app.teaching.seedTests.store, (state) => state.progress);
	const isDialogOpen = useStore(app.store, ({ dialog }) => dialog !== null);
	return (
		<div role="status">
			{progress !== null && !isDialogOpen && (
				<div className="notice work">
					<div>
						<p>
							{strings.teaching.preparing(progress.title)} {strings.making.progress(progress.done, progress.total)}
						</p>
					</div>
				</div>
			)}
		</div>
	);
}
